using System;
using System.Collections.Concurrent;
using System.Collections.Generic;
using System.Linq;
using System.Threading;
using System.Threading.Tasks;

namespace Quorate
{
    /// <summary>
    /// Runs all work of one client, one step at a time, so that its state needs no locks. The steps run in
    /// Poll, or else on the context that created the client, or else on the thread pool.
    ///
    /// Internal awaits return here, because the loop is their context. The app's code runs as steps of its own,
    /// with the app's context. WebGL has no threads, so code on the loop must not use Task.Delay, Task.Run,
    /// Task.WhenAny, CancelAfter or ConfigureAwait(false). Only Post, Emit, Run and Finish are safe on other threads.
    /// </summary>
    [System.Diagnostics.CodeAnalysis.SuppressMessage("Design", "CA1001", Justification = "The alarm is disposed with the last timer.")]
    internal sealed class Loop : SynchronizationContext
    {
        private const int MaxStepsAtOnce = 4096; // so that a flood cannot freeze a frame

        private readonly ConcurrentQueue<(Action Run, bool IsApp)> _steps = new();
        private readonly SortedDictionary<(long Due, long Id), Action> _timers = new();
        private readonly SynchronizationContext? _host = Current;
        private readonly ClientOptions _options;
        private readonly Random _random = new(Guid.NewGuid().GetHashCode());
        private Timer? _alarm;
        private long _lastTimer, _nextDue = long.MaxValue, _alarmDue = long.MaxValue;
        private int _isScheduled, _isFinished;
        private volatile bool _isPolled;

        public Loop(ClientOptions options) => (_options, _isPolled) = (options, options.Polled);

        public event Action<QuorateException>? Failed;

        /// <summary>Why the client has ended, which may have been before Dispose. Calls after Dispose fail with it.</summary>
        public QuorateException? EndReason { get; set; }

        public long Now => _options.Clock();

        /// <summary>Whether the app has disposed the client. It is set before the steps that still wait.</summary>
        public bool IsFinished => Volatile.Read(ref _isFinished) == 1;

        /// <summary>Whether this thread is inside a step, and so must not wait for another.</summary>
        public bool IsInStep => Monitor.IsEntered(_timers);

        public override SynchronizationContext CreateCopy() => this;

        public override void Post(SendOrPostCallback d, object? state) => Post(() => d(state));

        public void Post(Action step) => Enqueue(step, false);

        /// <summary>Runs code of the app, unless the app has disposed the client by then.</summary>
        public void Emit(Action handler) => EmitAlways(() =>
        {
            if (!IsFinished) handler();
        });

        /// <summary>Runs code of the app, also after Dispose. It is for what the app may wait for, and for the log.</summary>
        public void EmitAlways(Action handler) => Enqueue(handler, true);

        public void Log(LogSeverity severity, string line) => EmitAlways(() => Quietly(() => _options.Log?.Invoke(severity, line)));

        public void Report(string doing, Exception cause)
        {
            var error = new QuorateException((cause as QuorateException)?.Code ?? ErrorCode.Internal, doing, cause);
            Log(LogSeverity.Error, cause is QuorateException ? error.Summary : $"{error.Summary}\n{cause.StackTrace}");
            Emit(() => Quietly(() => Failed?.Invoke(error)));
        }

        /// <summary>Runs work for the app. Works start in the order of the calls.</summary>
        public Task<T> Run<T>(Func<Task<T>> work)
        {
            // On the thread pool, a continuation that blocks must not stop the client.
            // Elsewhere it runs at once: Unity's context would take two frames for each entry of a log.
            var result = new TaskCompletionSource<T>(_isPolled || _host != null ? TaskCreationOptions.None : TaskCreationOptions.RunContinuationsAsynchronously);
            if (IsFinished)
            {
                // An app may answer each failure with a new call. A step would keep Finish from returning,
                // and a task that has failed already would never let the app's loop yield.
                PostToHost(_ => result.SetException(EndReason ?? QuorateException.Closed()));
                return result.Task;
            }
            Post(async () =>
            {
                try
                {
                    var value = await work();
                    EmitAlways(() => result.SetResult(value));
                }
                catch (OperationCanceledException cancelled)
                {
                    EmitAlways(() => result.TrySetCanceled(cancelled.CancellationToken));
                }
                catch (Exception error)
                {
                    EmitAlways(() => result.SetException(error));
                }
            });
            return result.Task;
        }

        public Task Run(Func<Task> work) => Run(async () =>
        {
            await work();
            return true;
        });

        /// <summary>Starts background work, and reports its failure unless its scope has ended.</summary>
        public async void Spawn(string doing, Func<Task> work, CancellationToken scope)
        {
            try
            {
                await work();
            }
            catch (Exception error)
            {
                if (!scope.IsCancellationRequested) Report(doing, error);
            }
        }

        /// <summary>Sets a timer, and returns the function that stops it.</summary>
        public Action After(long millis, Action step)
        {
            var key = (Due: Now + millis, ++_lastTimer);
            _timers.Add(key, step);
            _nextDue = Math.Min(_nextDue, key.Due);
            return () =>
            {
                if (_timers.Remove(key) && key.Due == _nextDue) FindNextDue();
            };
        }

        public Task DelayAsync(long millis, CancellationToken cancel) => new Condition(this).WaitAsync(millis, cancel);

        /// <summary>The pause after so many failures in a row. It doubles, and half of it is random.</summary>
        public long Backoff(int failures, int first = 20, int most = 2000)
        {
            var limit = Math.Min(first << Math.Min(Math.Max(failures - 1, 0), 10), most);
            return _random.Next(limit / 2, limit + 1);
        }

        /// <summary>Runs what is due. The app's steps may call it again, because no other step is then half done.</summary>
        public void Drain(bool untilEmpty = false)
        {
            var outer = Current;
            if (outer == this) return;
            lock (_timers)
            {
                for (var i = 0; (untilEmpty || i < MaxStepsAtOnce) && TryTake(out var step); i++)
                {
                    SetSynchronizationContext(step.IsApp ? outer : this);
                    try
                    {
                        step.Run();
                    }
                    catch (Exception error)
                    {
                        Report(step.IsApp ? "run an event handler" : "run the client", error);
                    }
                    SetSynchronizationContext(outer);
                }
                if (_isPolled || _alarmDue == _nextDue) return;
                _alarm?.Dispose();
                _alarmDue = _nextDue;
                var millis = Math.Min(Math.Max(_nextDue - Now, 1), int.MaxValue);
                _alarm = _timers.Count == 0 ? null : new Timer(_ => Post(() => _alarmDue = -1), null, millis, Timeout.Infinite);
            }
        }

        /// <summary>
        /// Queues the client's end, and runs what is left if the app expects its events here. That work is bounded, because
        /// new calls add no step. Later steps, as of an aborted transfer, need no Poll. A second call only returns false.
        /// </summary>
        public bool Finish(Action end)
        {
            if (Interlocked.Exchange(ref _isFinished, 1) == 1) return false;
            Post(end);
            if (_isPolled || _host != null && Current == _host) Drain(untilEmpty: true);
            _isPolled = false;
            Schedule();
            return true;
        }

        /// <summary>Reporting the failure of a logger or an error handler would call it again.</summary>
        private static void Quietly(Action handler)
        {
            try
            {
                handler();
            }
            catch (Exception error)
            {
                Console.Error.WriteLine($"quorate: a Log or Failed handler has thrown {error.GetType()}");
            }
        }

        private void FindNextDue() => _nextDue = _timers.Count == 0 ? long.MaxValue : _timers.First().Key.Due;

        /// <summary>Timers queue behind what has arrived, so a long frame causes no timeout.</summary>
        private bool TryTake(out (Action Run, bool IsApp) step)
        {
            if (_nextDue <= Now)
            {
                _nextDue = long.MaxValue;
                Post(RunTimer);
            }
            return _steps.TryDequeue(out step);
        }

        private void RunTimer()
        {
            var timer = _timers.FirstOrDefault();
            var isDue = timer.Key.Due <= Now && _timers.Remove(timer.Key);
            FindNextDue();
            if (isDue) timer.Value();
        }

        private void PostToHost(SendOrPostCallback work)
        {
            if (_host != null) _host.Post(work, null);
            else ThreadPool.QueueUserWorkItem(work.Invoke);
        }

        private void Enqueue(Action step, bool isApp)
        {
            _steps.Enqueue((step, isApp));
            Schedule();
        }

        private void Schedule()
        {
            if (_isPolled || Interlocked.Exchange(ref _isScheduled, 1) == 1) return;
            if (_host != null) _host.Post(RunOnHost, null);
            else ThreadPool.QueueUserWorkItem(RunOnPool);
        }

        /// <summary>Steps are scheduled again meanwhile, so that the client goes on inside a modal dialog that the app opens.</summary>
        private void RunOnHost(object? state)
        {
            lock (_timers)
            {
                Interlocked.Exchange(ref _isScheduled, 0);
                Drain();
            }
            if (!_steps.IsEmpty) Schedule();
        }

        private void RunOnPool(object? state)
        {
            Drain();
            Interlocked.Exchange(ref _isScheduled, 0);
            if (!_steps.IsEmpty) Schedule();
        }
    }
}
