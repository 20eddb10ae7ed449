package announcement

import (
	"encoding/json"
	"slices"

	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/wire"
)

// ErasedWith reports whether a record must be deleted when a user is erased. That is the case if it is addressed to the
// user's channel, and no other channel is still waiting for it.
func ErasedWith(record *document.Document, user wire.UserID) bool {
	channels := channelsIn(OrderOf(record).Where)
	return slices.Contains(channels, user) && (len(channels) == 1 || string(record.Column(columnOpen)) != "true")
}

// OrderOf returns the order in a record. Fields that cannot be decoded are left zero.
func OrderOf(record *document.Document) (order Order) {
	_ = json.Unmarshal(record.Column(columnOrder), &order)
	return order
}

// channelsIn returns the channels that a device query selects.
func channelsIn(where json.RawMessage) (channels []wire.UserID) {
	var query struct {
		Channels json.RawMessage   `json:"channels"`
		And      []json.RawMessage `json:"$and"`
	}
	var one wire.UserID
	var list struct {
		In []wire.UserID `json:"$in"`
	}
	_ = json.Unmarshal(where, &query)
	if json.Unmarshal(query.Channels, &one) == nil {
		channels = append(channels, one)
	} else if json.Unmarshal(query.Channels, &list) == nil {
		channels = list.In
	}
	for _, part := range query.And {
		channels = append(channels, channelsIn(part)...)
	}
	return channels
}
