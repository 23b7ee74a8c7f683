using System.Text;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Network.Tls;
using Paxos.Node.Settings;

namespace Paxos.Node.Lifecycle;

/// <summary>Root's first password, from a file or a variable. Not a record, so that no log line can print it.</summary>
internal sealed class InitialRootPassword
{
    /// <exception cref="TlsFileException">It cannot be used.</exception>
    public InitialRootPassword(NodeOptions options)
    {
        var file = new SettingFile(SecuritySettings.InitialRootPasswordFile.Name, options.InitialRootPasswordFile ?? "");
        Source = options.RootPasswordVariable?.Name ?? $"{file}";
        Text = options.RootPasswordVariable?.Value ?? FileContent.Read(file).ToText("a password").TrimEnd('\n');
        var bytes = Encoding.UTF8.GetByteCount(Text);
        var lines = Text.Split('\n').Length;
        if (bytes is 0 or > PasswordHasher.PasswordBytesMax || lines > 1)
        {
            throw new TlsFileException(
                $"{Source} must have one line of 1 to {PasswordHasher.PasswordBytesMax} bytes. It has "
                + $"{(lines > 1 ? $"{lines} lines" : $"{bytes} bytes")}. Put only the password into it.");
        }
    }

    /// <summary>The variable or the setting, for messages.</summary>
    public string Source { get; }

    public string Text { get; }
}
