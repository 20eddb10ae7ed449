using System;
using System.Collections.Generic;
using System.Threading;
using System.Threading.Tasks;

namespace Quorate
{
    /// <summary>Lets tasks on the loop wait for a change. They continue in a later step.</summary>
    internal sealed class Condition
    {
        private readonly Loop _loop;
        private readonly List<TaskCompletionSource<bool>> _waiters = new();

        public Condition(Loop loop) => _loop = loop;

        /// <summary>Returns true at the next notification, and false after the timeout.</summary>
        public async Task<bool> WaitAsync(long? millis, CancellationToken cancel)
        {
            var waiter = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
            _waiters.Add(waiter);
            var stop = millis == null ? null : _loop.After(millis.Value, () => waiter.TrySetResult(false));
            using var registration = cancel.Register(() => waiter.TrySetResult(false));
            var isNotified = await waiter.Task;
            stop?.Invoke();
            _waiters.Remove(waiter);
            cancel.ThrowIfCancellationRequested();
            return isNotified;
        }

        /// <summary>Returns whether the state was reached in time.</summary>
        public async Task<bool> UntilAsync(Func<bool> isReached, long? millis, CancellationToken cancel)
        {
            cancel.ThrowIfCancellationRequested();
            for (var deadline = _loop.Now + millis; !isReached();)
            {
                if (!await WaitAsync(deadline - _loop.Now, cancel)) return isReached();
            }
            return true;
        }

        public void Notify() => _waiters.ForEach(waiter => waiter.TrySetResult(true));
    }
}
