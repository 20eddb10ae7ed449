package history

// Calls of the live room workload. These events set Event.Room, but neither User nor Conversation. The comments list
// the fields of Room that are set.
const (
	OpLike      Op = "like"       // Like
	OpTakeSeat  Op = "take-seat"  // Replaces; on success Version
	OpReadRoom  Op = "read-room"  // on success Likes and Version
	OpRoomLog   Op = "room-log"   // on success Version and Followed
	OpRoomOther Op = "room-other" // any other call; its response is not checked
)

// LikesPerCounter is the number of likes that share a counter. Each like increments its own base-4 digit, so a counter
// shows which likes were counted, and how often.
const LikesPerCounter = 30

// Room is a viewer's call and its response.
type Room struct {
	Like     int     `json:"like,omitempty"`  // the like's number, starting at 0
	Likes    []int64 `json:"likes,omitempty"` // the counters
	Replaces uint64  `json:"replaces,omitempty"`
	Version  uint64  `json:"version,omitempty"`  // version of the attribute "seat"
	Followed uint64  `json:"followed,omitempty"` // the version obtained by replaying the log up to the read's offset
}

// Counted returns how many times the counters include the given like.
func (r *Room) Counted(like int) int64 {
	if like/LikesPerCounter >= len(r.Likes) {
		return 0
	}
	return r.Likes[like/LikesPerCounter] >> (2 * (like % LikesPerCounter)) & 3
}
