using System.Globalization;
using Paxos.Simulator;

namespace Paxos.Etcd.Tests.Lifecycle;

/// <summary>The application's keys, whose values follow from their numbers.</summary>
internal static class NumberedKeys
{
    public const string Prefix = "app/";

    public static string NameOf(int key) => $"{Prefix}{key:d6}";

    public static string ValueOf(int key) => $"value{key}".PadRight(key % 8 == 0 ? 2_000 : 0, '.');

    /// <exception cref="ViolationException">The value is not that of the key.</exception>
    public static int Parse(string name, string value)
    {
        var key = int.Parse(name[Prefix.Length..], CultureInfo.InvariantCulture);
        return value == ValueOf(key) ? key : throw new ViolationException("durability", $"{name} has the value '{value}'");
    }
}
