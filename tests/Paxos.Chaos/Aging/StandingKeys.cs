using System.Security.Cryptography;
using System.Text;
using Paxos.Processes;
using Paxos.Processes.Load;
using Paxos.Store;

namespace Paxos.Chaos.Aging;

/// <summary>Keys that each release writes once. They must come through every upgrade, replacement and restore unchanged.</summary>
internal sealed class StandingKeys
{
    private const int KeysPerRelease = 200;

    // Every tenth is large enough for a value file.
    private const int SmallBytes = 100;
    private const int LargeBytes = 20_000;

    private readonly HashSet<string> written = [];

    public async Task WriteAsync(IRoute route, string version)
    {
        foreach (var number in Enumerable.Range(0, KeysPerRelease))
        {
            var key = Encoding.UTF8.GetBytes($"standing/{version}/{number}");

            // Arbitrary bytes may end with a star and a digit, which a route takes for a length.
            var value = Encoding.UTF8.GetBytes(RandomNumberGenerator.GetHexString(number % 10 == 0 ? LargeBytes : SmallBytes));
            var result = (WrittenResult)await Round.CallAsync(route, new PutOperation(key, value));
            written.Add(Describe(key, value, result.Revision));
        }
    }

    /// <returns>Null if the store has exactly these keys, with their values and revisions.</returns>
    public async Task<string?> FindDifferenceAsync(IRoute route)
    {
        var differences = written.ToHashSet();
        for (var range = StoreCalls.Everything with { Limit = KeysPerRelease }; range is not null;)
        {
            var page = (RangeResult)await Round.CallAsync(route, range);
            differences.SymmetricExceptWith(page.KeyValues.Select(pair => Describe(pair.Key.Span, pair.Value.Span, pair.ModRevision)));
            range = StoreCalls.After(range, page);
        }

        return differences.Count == 0 ? null : $"{differences.Count} are missing or unexpected, such as {differences.First()}.";
    }

    private static string Describe(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value, long revision) =>
        $"{Encoding.UTF8.GetString(key)} at revision {revision}, with the hash {Convert.ToHexString(SHA256.HashData(value))}";
}
