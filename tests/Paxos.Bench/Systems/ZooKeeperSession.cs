using System.Runtime.InteropServices;
using Grpc.Core;
using Paxos.Cli.CommandLine;

namespace Paxos.Bench.Systems;

/// <summary>A session with one server of ZooKeeper, through ZooKeeper's own library for C. Any thread may call it.</summary>
internal sealed partial class ZooKeeperSession : IDisposable
{
    private const string Library = "libzookeeper_mt.so.2";
    private const int AnyVersion = -1;
    private const int ConnectedState = 3;

    private readonly TaskCompletionSource connected = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly nint context;
    private readonly nint handle;

    private unsafe ZooKeeperSession(Endpoint server)
    {
        SetLogLevel(0);
        context = GCHandle.ToIntPtr(GCHandle.Alloc(connected));
        handle = Init($"{server.Host}:{server.Port}", &OnEvent, (int)Load.Timeout.TotalMilliseconds, session: 0, context, flags: 0);
    }

    public static bool IsInstalled => NativeLibrary.TryLoad(Library, out _);

    /// <summary>Opens a session, as soon as the server serves.</summary>
    /// <exception cref="TimeoutException">It does not within a minute.</exception>
    public static async Task<ZooKeeperSession> OpenAsync(Endpoint server)
    {
        var session = new ZooKeeperSession(server);
        try
        {
            await session.connected.Task.WaitAsync(TimeLimits.Process);
            return session;
        }
        catch (TimeoutException)
        {
            session.Dispose();
            throw new TimeoutException($"ZooKeeper does not answer on port {server.Port} within {TimeLimits.Process.TotalSeconds} s.");
        }
    }

    public unsafe Task CreateAsync(string path, byte[] value) => CallAsync(call =>
    {
        var anyone = NativeLibrary.GetExport(NativeLibrary.Load(Library), "ZOO_OPEN_ACL_UNSAFE");
        return Create(handle, path, value, value.Length, anyone, mode: 0, &OnDone, call);
    });

    public unsafe Task SetAsync(string path, byte[] value) =>
        CallAsync(call => Set(handle, path, value, value.Length, AnyVersion, &OnDone, call));

    /// <summary>Reads after a <c>sync</c>, ZooKeeper's nearest to a linearizable read. A read alone may be stale.</summary>
    public unsafe Task SyncAndGetAsync(string path) => Task.WhenAll(
        CallAsync(call => Sync(handle, path, &OnDone, call)), CallAsync(call => Get(handle, path, watch: 0, &OnRead, call)));

    public void Dispose()
    {
        _ = Close(handle);
        GCHandle.FromIntPtr(context).Free();
    }

    // The caller continues on the library's thread, which saves a wake-up for each request.
    private static Task CallAsync(Func<nint, int> begin)
    {
        var done = new TaskCompletionSource();
        var call = GCHandle.ToIntPtr(GCHandle.Alloc(done));
        if (begin(call) is not 0 and var code)
        {
            End(code, call);
        }

        return done.Task;
    }

    private static void End(int code, nint call)
    {
        var held = GCHandle.FromIntPtr(call);
        var done = (TaskCompletionSource)held.Target!;
        held.Free();

        // The workers count failures of this type.
        _ = code == 0 ? done.TrySetResult()
            : done.TrySetException(new RpcException(new Status(StatusCode.Unknown, $"ZooKeeper answers with the error {code}.")));
    }

    [UnmanagedCallersOnly]
    private static void OnEvent(nint handle, int type, int state, nint path, nint context)
    {
        if (state == ConnectedState)
        {
            ((TaskCompletionSource)GCHandle.FromIntPtr(context).Target!).TrySetResult();
        }
    }

    [UnmanagedCallersOnly]
    private static void OnDone(int code, nint result, nint call) => End(code, call);

    [UnmanagedCallersOnly]
    private static void OnRead(int code, nint value, int length, nint stat, nint call) => End(code, call);

    [LibraryImport(Library, EntryPoint = "zoo_set_debug_level")]
    private static partial void SetLogLevel(int level);

    [LibraryImport(Library, EntryPoint = "zookeeper_init", StringMarshalling = StringMarshalling.Utf8)]
    private static unsafe partial nint Init(
        string server, delegate* unmanaged<nint, int, int, nint, nint, void> watcher, int timeoutMilliseconds, nint session, nint context,
        int flags);

    [LibraryImport(Library, EntryPoint = "zookeeper_close")]
    private static partial int Close(nint handle);

    [LibraryImport(Library, EntryPoint = "zoo_acreate", StringMarshalling = StringMarshalling.Utf8)]
    private static unsafe partial int Create(
        nint handle, string path, byte[] value, int length, nint acl, int mode, delegate* unmanaged<int, nint, nint, void> done, nint call);

    [LibraryImport(Library, EntryPoint = "zoo_aset", StringMarshalling = StringMarshalling.Utf8)]
    private static unsafe partial int Set(
        nint handle, string path, byte[] value, int length, int version, delegate* unmanaged<int, nint, nint, void> done, nint call);

    [LibraryImport(Library, EntryPoint = "zoo_async", StringMarshalling = StringMarshalling.Utf8)]
    private static unsafe partial int Sync(nint handle, string path, delegate* unmanaged<int, nint, nint, void> done, nint call);

    [LibraryImport(Library, EntryPoint = "zoo_aget", StringMarshalling = StringMarshalling.Utf8)]
    private static unsafe partial int Get(
        nint handle, string path, int watch, delegate* unmanaged<int, nint, int, nint, nint, void> done, nint call);
}
