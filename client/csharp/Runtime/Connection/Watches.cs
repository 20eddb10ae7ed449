using System.Collections.Generic;
using System.Linq;
using System.Threading;
using System.Threading.Tasks;

namespace Quorate
{
    /// <summary>Requests again of each new session what the app has requested of earlier ones: its room, and the people that it watches.</summary>
    internal sealed class Watches
    {
        private const int UsersPerRequest = 100;

        private readonly HashSet<string> _users = new();
        private string? _room;
        private bool _friends, _reportUnwatched;

        public void Note(PendingCall call, Response response)
        {
            switch (call.Operation)
            {
                case EnterRoom enter:
                    _room = enter.Conversation;
                    break;
                case LeaveRoom leave when leave.Conversation == _room:
                    _room = null;
                    break;
                case WatchPeople change:
                    if (change.Clear) _users.Clear();
                    _users.ExceptWith(change.Remove);
                    _users.UnionWith(change.Add);
                    _friends = change.Friends ?? _friends;
                    _reportUnwatched |= change.ReportUnwatched;
                    break;
            }
        }

        public void Restore(Link link, CancellationToken session)
        {
            if (_room != null) link.Loop.Spawn("enter the room again", () => EnterAsync(link, _room), session);
            for (var at = 0; at < _users.Count || at == 0 && (_friends || _reportUnwatched); at += UsersPerRequest)
            {
                var watch = new WatchPeople { Add = _users.Skip(at).Take(UsersPerRequest).ToList(), Friends = _friends, ReportUnwatched = _reportUnwatched };
                link.Loop.Spawn("watch people again", () => link.CallBoundAsync(watch), session);
            }
        }

        private async Task EnterAsync(Link link, string room)
        {
            try
            {
                await link.CallBoundAsync(new EnterRoom { Conversation = room });
            }
            catch (QuorateException error) when (!error.IsTemporary && _room == room)
            {
                _room = null;
                throw;
            }
        }
    }
}
