using Google.Protobuf;
using Paxos.Node.Protos.Etcd;
using static Paxos.Etcd.Tests.Differential.UserDifferences;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>Sends two servers the same requests by the same callers. Answers must be equal but for <see cref="UserDifferences"/>.</summary>
internal sealed class UserRun(int seed, EtcdConnection reference, EtcdConnection subject)
{
    private const int DifferencesMax = 5;

    private readonly World world = new();
    private readonly List<string> differences = [];
    private readonly SortedDictionary<string, int> known = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (string? Reference, string? Subject)> tokens =
        new() { [UserRequestGenerator.Stranger] = ("x", "x") };

    private readonly Tally tally = new();
    private ILookup<long, ByteString> leased = Array.Empty<ByteString>().ToLookup(_ => 0L);
    private bool isEnabled;

    public IReadOnlyList<string> Differences => differences;

    /// <summary>Ranges, puts and deletions that others than root were allowed while authentication was enabled.</summary>
    public int AllowedCount { get; private set; }

    /// <summary>Those for which they lacked the right.</summary>
    public int DeniedCount { get; private set; }

    public async Task RunAsync(int requests)
    {
        var generator = new UserRequestGenerator(new Random(seed), world);
        foreach (var (caller, drawn) in generator.Draw().Take(requests).TakeWhile(_ => differences.Count < DifferencesMax))
        {
            var request = WithoutInvertedRanges(drawn);
            var before = world.Revision;
            (reference.Token, subject.Token) = request is AuthenticateRequest ? default : tokens.GetValueOrDefault(caller);

            // While authentication is disabled, 3.4 refuses tokens and later versions ignore them.
            reference.Token = isEnabled ? reference.Token : null;
            var answer = await CompareAsync(caller, request);
            Count(caller, request, answer);
            world.Learn(request, answer);
            if (!answer.IsError)
            {
                generator.Learn(request);
                tokens[caller] = request is AuthenticateRequest ? (reference.Token, subject.Token) : tokens.GetValueOrDefault(caller);
                isEnabled = request is AuthEnableRequest || (isEnabled && request is not AuthDisableRequest);
            }

            if (world.Revision > before)
            {
                await ReadLeasedKeysAsync();
            }
        }
    }

    public override string ToString() => string.Join('\n', [
        $"Seed {seed}: {tally}",
        $"Users were allowed {AllowedCount} ranges, puts and deletions, and denied {DeniedCount}. Known differences:",
        .. known.Select(row => $"{row.Value,6} {row.Key}"),
        .. differences,
    ]);

    private async Task<Answer> CompareAsync(string caller, IMessage request)
    {
        var call = new UserCall(caller, WithoutOpenRanges(request), leased);
        var actual = await subject.SendAsync(request);

        // A request is checked for its form before its caller, and etcd must then refuse it too.
        var isMalformed = actual.IsError && !IsRefusal(actual.Text) && actual.Text.Split(':')[0] is "InvalidArgument";
        var expected = (isEnabled && !isMalformed ? await FindFurtherRefusalAsync(call) : null) ?? await reference.SendAsync(call.Request);
        if (expected.Text == actual.Text)
        {
            return expected;
        }

        if (expected.IsError && actual.IsError
            && OtherWords.FirstOrDefault(it => it.Holds(request, expected.Text, actual.Text)) is ({ } name, _))
        {
            known[name] = known.GetValueOrDefault(name) + 1;
        }
        else
        {
            differences.Add(
                $"Request {tally.Requests + 1} by {caller}: {MessageText.Format(request)}\n  etcd: {expected.Text}\n  here: {actual.Text}");
        }

        return expected;
    }

    // After such a refusal etcd does not get the request, so both stores stay equal.
    private async Task<Answer?> FindFurtherRefusalAsync(UserCall call)
    {
        foreach (var (name, probe) in FurtherRights.SelectMany(row => row.Probes(call), (row, probe) => (row.Name, probe)))
        {
            if (await reference.SendAsync(probe) is var answer && IsRefusal(answer.Text))
            {
                known[name] = known.GetValueOrDefault(name) + 1;
                return answer;
            }
        }

        return null;
    }

    private async Task ReadLeasedKeysAsync()
    {
        reference.Token = isEnabled ? tokens[UserRequestGenerator.Root].Reference : null;
        var everything = new RangeRequest { Key = ByteString.CopyFrom(0), RangeEnd = ByteString.CopyFrom(0) };
        var all = (RangeResponse)await reference.CallAsync(everything);
        leased = all.Kvs.Where(pair => pair.Lease != 0).ToLookup(pair => pair.Lease, pair => pair.Key);
    }

    private void Count(string caller, IMessage request, Answer answer)
    {
        tally.Count(request, answer.IsError);
        if (isEnabled && caller != UserRequestGenerator.Root && request is RangeRequest or PutRequest or DeleteRangeRequest)
        {
            AllowedCount += answer.IsError ? 0 : 1;
            DeniedCount += answer.Text == Denied ? 1 : 0;
        }
    }
}
