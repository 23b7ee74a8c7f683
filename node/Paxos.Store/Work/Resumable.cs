using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using System.Runtime.ExceptionServices;

namespace Paxos.Store.Work;

/// <summary>
/// The result of a coroutine: an <c>async</c> method that pauses when its <see cref="WorkBudget"/> is spent. It involves no task, thread or
/// scheduler, so it is deterministic. Unlike an iterator, it returns a value and allocates nothing unless it pauses, so small and large
/// operations run the same code. An exception goes straight to whoever started or resumed the work.
/// </summary>
[AsyncMethodBuilder(typeof(ResumableBuilder<>))]
public readonly struct Resumable<T>(T result, PausedCall<T>? call) : INotifyCompletion
{
    public bool IsCompleted => call is null || call.IsCompleted;

    public static implicit operator Resumable<T>(T result) => new(result, call: null);

    public Resumable<T> GetAwaiter() => this;

    public T GetResult() => call is null ? result : call.Result;

    public void OnCompleted(Action continuation) => call!.ResumeCaller = continuation;
}

/// <summary>The state of a coroutine that has paused at least once.</summary>
public sealed class PausedCall<T>
{
    public Action? Resume { get; set; }

    public Action? ResumeCaller { get; set; }

    public bool IsCompleted { get; private set; }

    public T Result { get; private set; } = default!;

    public void Complete(T result)
    {
        Result = result;
        IsCompleted = true;
        ResumeCaller?.Invoke();
    }
}

/// <summary>What the compiler calls for a method that returns a <see cref="Resumable{T}"/>.</summary>
[SuppressMessage("Performance", "CA1822", Justification = "The compiler requires instance methods.")]
[SuppressMessage("Design", "CA1000", Justification = "The compiler requires a static Create.")]
public struct ResumableBuilder<T>
{
    private PausedCall<T>? call;
    private T result;

    public readonly Resumable<T> Task => new(result, call);

    public static ResumableBuilder<T> Create() => default;

    public readonly void Start<TMachine>(ref TMachine machine)
        where TMachine : IAsyncStateMachine => machine.MoveNext();

    public readonly void SetStateMachine(IAsyncStateMachine machine)
    {
    }

    public readonly void SetException(Exception failure) => ExceptionDispatchInfo.Throw(failure);

    public void SetResult(T value)
    {
        result = value;
        call?.Complete(value);
    }

    public void AwaitOnCompleted<TAwaiter, TMachine>(ref TAwaiter awaiter, ref TMachine machine)
        where TAwaiter : INotifyCompletion
        where TMachine : IAsyncStateMachine
    {
        if (call is null)
        {
            // This builder is a field of the machine, so the call must be set before the machine is copied to the heap.
            call = new PausedCall<T>();
            IAsyncStateMachine copy = machine;
            call.Resume = copy.MoveNext;
        }

        awaiter.OnCompleted(call.Resume!);
    }

    public void AwaitUnsafeOnCompleted<TAwaiter, TMachine>(ref TAwaiter awaiter, ref TMachine machine)
        where TAwaiter : ICriticalNotifyCompletion
        where TMachine : IAsyncStateMachine => AwaitOnCompleted(ref awaiter, ref machine);
}
