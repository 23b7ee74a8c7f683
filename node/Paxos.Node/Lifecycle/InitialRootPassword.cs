using System.Text;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Network.Tls;
using Paxos.Node.Settings;

namespace Paxos.Node.Lifecycle;

/// <summary>The content of <c>initial-root-password-file</c>. Not a record, so that no log line can print it.</summary>
internal sealed class InitialRootPassword
{
    /// <exception cref="TlsFileException">The file cannot be used.</exception>
    public InitialRootPassword(string path)
    {
        var file = new SettingFile(SecuritySettings.InitialRootPasswordFile.Name, path);
        Text = FileContent.Read(file).ToText("a password").TrimEnd('\n');
        var bytes = Encoding.UTF8.GetByteCount(Text);
        var lines = Text.Split('\n').Length;
        if (bytes is 0 or > PasswordHasher.PasswordBytesMax || lines > 1)
        {
            throw new TlsFileException(
                $"{file} must have one line of 1 to {PasswordHasher.PasswordBytesMax} bytes. It has "
                + $"{(lines > 1 ? $"{lines} lines" : $"{bytes} bytes")}. Put only the password into it.");
        }
    }

    public string Text { get; }
}
