using System;
using System.Collections.Generic;

namespace Quorate
{
    /// <summary>
    /// Keeps calls in order. Numbered calls are written up to a window ahead of the oldest, and others one at a time.
    /// After a refusal, the lane waits until nothing is in flight and the backoff is over. Then its first call
    /// goes alone until one succeeds.
    /// </summary>
    internal sealed class Lane
    {
        /// <summary>The cluster remembers 256 numbers. One less keeps a command from evicting one that may be repeated.</summary>
        private const int Window = 255;

        public List<PendingCall> Calls { get; } = new();
        public ulong LastNumber { get; set; }
        public int Refusals { get; set; }
        public bool IsDue { get; set; }

        /// <summary>It includes cancelled calls, which a later call must not overtake either.</summary>
        public int InFlight { get; set; }
        public (long Until, Action Stop)? Pause { get; set; }

        /// <summary>Returns the call that may be written now.</summary>
        public PendingCall? Next()
        {
            if (Calls.Count == 0 || Pause != null) return null;
            var oldest = Calls[0];
            if (Refusals > 0 || oldest.Request.N == 0) return InFlight > 0 ? null : oldest;
            var next = Calls.Find(call => !call.IsInFlight);
            return next?.Request.N - oldest.Request.N < Window ? next : null;
        }

        public void EndPause()
        {
            Pause?.Stop();
            Pause = null;
        }
    }
}
