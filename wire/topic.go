package wire

import (
	"crypto/sha256"
	"encoding/hex"

	"github.com/cespare/xxhash/v2"
)

// A topic is a conversation inside a community, which is itself a conversation. The topic's key identifies it within
// that community. The ID of a topic has this form:
//
//	| community | ~t~ | first 10 hex digits of the SHA-256 of the topic's key | 6 hex digits of a nonce |
//
// Clients cannot choose IDs that contain a tilde, so no other conversation has such an ID.
const (
	topicMark       = "~t~"
	topicKeyChars   = 10
	topicNonceChars = 6
	topicSuffix     = len(topicMark) + topicKeyChars + topicNonceChars

	// MaxCommunityIDBytes is the longest community ID for which topic IDs still fit in MaxIDBytes.
	MaxCommunityIDBytes = MaxIDBytes - topicSuffix
)

// TopicID returns the ID of the topic with the given key in a community. It returns "" if the community's ID is too
// long.
//
// A topic must hash to the same slot as its community, and [SlotOf] cannot change. So the ID ends with the lowest nonce
// that makes the whole ID hash to that slot. Finding it takes 65,536 hashes on average.
func TopicID(app AppID, community ConversationID, key string) ConversationID {
	sum := sha256.Sum256([]byte(key))
	return topicID(app, community, hex.EncodeToString(sum[:topicKeyChars/2]))
}

// MovedTopicID returns the ID that a topic with the same key has in another app or community. It returns "" if the ID
// is not a topic's, or if the community's ID is too long.
func MovedTopicID(app AppID, community, topic ConversationID) ConversationID {
	if topic.Community() == "" {
		return ""
	}
	return topicID(app, community, string(topic[len(topic)-topicKeyChars-topicNonceChars:][:topicKeyChars]))
}

func topicID(app AppID, community ConversationID, hashedKey string) ConversationID {
	if len(community) > MaxCommunityIDBytes {
		return ""
	}
	slot, hashed := SlotOf(app, string(community)), []byte(string(app)+"\x00"+string(community)+topicMark+hashedKey)
	prefix := len(hashed)
	for nonce := range 1 << (4 * topicNonceChars) {
		hashed = hex.AppendEncode(hashed[:prefix], []byte{byte(nonce >> 16), byte(nonce >> 8), byte(nonce)})
		if Slot(xxhash.Sum64(hashed)>>48) == slot {
			return ConversationID(hashed[len(app)+1:])
		}
	}
	return "" // no nonce matched, which has a probability of e^-256
}

// Community returns the community of a topic, or "" if the id is not a topic's.
func (id ConversationID) Community() ConversationID {
	if n := len(id) - topicSuffix; n > 0 && id[n:n+len(topicMark)] == topicMark {
		return id[:n]
	}
	return ""
}

// Includes reports whether other is this conversation or one of its topics.
func (id ConversationID) Includes(other ConversationID) bool {
	return id == other || id != "" && id == other.Community()
}
