using System;
using System.Threading;
using System.Threading.Tasks;

namespace Quorate
{
    /// <summary>The token with which the client signs in, and the one user that it acts as.</summary>
    internal sealed class Credentials
    {
        private const int FetchTimeoutMillis = 30_000, FirstRetryMillis = 1000, MaxRetryMillis = 60_000;

        private readonly Link _link;
        private readonly Func<CancellationToken, Task<string>> _fetch;

        public Credentials(Link link, ClientOptions options)
        {
            (_link, _fetch, User) = (link, options.Token!, options.User ?? "");
            link.Began += session => link.Loop.Spawn("refresh the token", () => KeepFreshAsync(session), session.Life.Token);
            link.Succeeded += (_, response) => Token = response.Refreshed?.SessionToken ?? Token;
        }

        public string User { get; private set; }

        /// <summary>The latest access or session token. It is kept until a node refuses it, so an outage does not load the app's server.</summary>
        public string Token { get; set; } = "";

        public long Backoff(int failures) => _link.Loop.Backoff(failures, FirstRetryMillis, MaxRetryMillis);

        /// <summary>Calls the app's function. The user is checked here, because even a sign-in would take their tag.</summary>
        public async Task<string> FetchAsync(CancellationToken cancel)
        {
            using var attempt = CancellationTokenSource.CreateLinkedTokenSource(cancel);
            var (done, scope) = (new Condition(_link.Loop), attempt.Token);
            string? token = null;
            Exception? failure = null;
            _link.Loop.Emit(async () =>
            {
                try
                {
                    token = await _fetch(scope);
                }
                catch (Exception error)
                {
                    failure = error;
                }
                _link.Loop.Post(done.Notify);
            });
            if (!await done.WaitAsync(FetchTimeoutMillis, cancel)) attempt.Cancel();
            if (token == null)
            {
                var code = failure is QuorateException { IsFatal: true } refusal ? refusal.Code : ErrorCode.Unavailable;
                throw new QuorateException(code, "the token function has failed or timed out", failure);
            }
            if (AccessToken.SubjectOf(token) is { Length: > 0 } user) CheckUser(user);
            return token;
        }

        public void CheckUser(string actual)
        {
            if (User.Length == 0) User = actual;
            if (User == actual) return;
            throw _link.Life.End(new(ErrorCode.Unauthenticated, $"the token is for \"{actual}\", but this client is for \"{User}\": sign in again"));
        }

        /// <summary>Refreshes after 80% of each token's life. The times are the node's, so the device's clock may be wrong.</summary>
        private async Task KeepFreshAsync(Session session)
        {
            var (expires, scope) = (session.Welcome.ExpiresMillis, session.Life.Token);
            for (var failures = 0; expires != 0;)
            {
                var wait = failures > 0 ? Backoff(failures) : (expires - session.ServerMillis) * 4 / 5;
                await _link.Loop.DelayAsync(Math.Max(wait, FirstRetryMillis), scope);
                try
                {
                    var refreshed = await _link.CallAsync(new RefreshToken { Token = await FetchAsync(scope) }, scope);
                    failures = refreshed.ExpiresMillis > expires ? 0 : failures + 1; // the app may return a cached token
                    expires = refreshed.ExpiresMillis;
                }
                catch (QuorateException error) when (!scope.IsCancellationRequested)
                {
                    failures++;
                    _link.Loop.Report("refresh the token", error);
                }
            }
        }
    }
}
