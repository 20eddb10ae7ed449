using System;
using System.Threading;
using System.Threading.Tasks;

namespace Quorate
{
    /// <summary>Ends once, with a reason, and then cancels the work that belongs to it.</summary>
    [System.Diagnostics.CodeAnalysis.SuppressMessage("Design", "CA1001", Justification = "A source without a timer holds no resource.")]
    internal sealed class Lifetime
    {
        private readonly CancellationTokenSource _source = new();
        private readonly CancellationTokenRegistration _parent;

        public Lifetime(Lifetime? parent = null) => _parent = parent?.Token.Register(() => End(parent.Error!)) ?? default;

        public QuorateException? Error { get; private set; }

        public CancellationToken Token => _source.Token;

        /// <summary>Returns the first reason that it was given.</summary>
        public QuorateException End(QuorateException reason)
        {
            Error ??= reason;
            _parent.Dispose();
            _source.Cancel();
            return Error;
        }

        public void ThrowIfEnded()
        {
            if (Error != null) throw Error;
        }

        /// <summary>Waits until a new object is ready. If the caller gives up, nobody else could end it.</summary>
        public async Task OpenAsync(Condition changed, Func<bool> isReady, CancellationToken cancel)
        {
            try
            {
                await changed.UntilAsync(() => isReady() || Error != null, null, cancel);
            }
            catch (System.OperationCanceledException)
            {
                End(QuorateException.Closed());
                throw;
            }
            if (!isReady()) ThrowIfEnded();
        }
    }
}
