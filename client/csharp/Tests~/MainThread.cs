using System.Collections.Concurrent;

namespace Quorate.Tests;

/// <summary>An engine's context, which runs only when the test says so. It is the thread's context until it is disposed.</summary>
internal sealed class MainThread : SynchronizationContext, IDisposable
{
    private readonly ConcurrentQueue<Action> _steps = new();

    public MainThread() => SetSynchronizationContext(this);

    public bool HasWork => !_steps.IsEmpty;

    public void RunOne()
    {
        if (_steps.TryDequeue(out var step)) step();
    }

    public void RunFrame()
    {
        for (var left = _steps.Count; left > 0; left--) RunOne();
    }

    public override void Post(SendOrPostCallback d, object? state) => _steps.Enqueue(() => d(state));

    public void Dispose() => SetSynchronizationContext(null);
}
