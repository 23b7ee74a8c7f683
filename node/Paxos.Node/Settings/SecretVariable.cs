namespace Paxos.Node.Settings;

/// <summary>An environment variable with a secret. Not a record, so that no log line can print its value.</summary>
internal sealed class SecretVariable(string name, string value)
{
    public string Name => name;

    public string Value => value;
}
