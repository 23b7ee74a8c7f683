using Google.Protobuf;

namespace Paxos.Bench.Calls;

/// <summary>One request.</summary>
/// <param name="Method">gRPC's service and method, such as <c>etcdserverpb.KV/Put</c>.</param>
/// <param name="Path">The same in the JSON gateway, below <c>/v3/</c>.</param>
internal sealed record CallStep(string Method, string Path, IMessage Request);

/// <summary>How the requests of a call travel.</summary>
internal enum CallShape
{
    Unary,

    /// <summary>The responses are read to their end.</summary>
    Download,

    /// <summary>A stream is opened, and left after the first response.</summary>
    NewStream,

    /// <summary>The caller keeps one stream for all its calls, which only gRPC can.</summary>
    OpenStream,
}

/// <summary>Something that can be done again and again, with the same cost.</summary>
/// <param name="Steps">The requests of the caller with a number.</param>
internal sealed record TimedCall(string Name, Func<int, CallStep[]> Steps)
{
    public CallShape Shape { get; init; }

    /// <summary>The same as arguments of etcdctl; null if it has no such command.</summary>
    public string[]? Arguments { get; init; }

    public bool NeedsRoot { get; init; }

    public bool NeedsUsers { get; init; }
}
