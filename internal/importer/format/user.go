package format

import "github.com/quorate/quorate/wire"

// User is a user's profile. Other records may name users who have no such record.
type User struct {
	ID                wire.UserID `json:"id" history:"key"`             // The user's id.
	Name              string      `json:"name,omitempty"`               // The display name.
	Avatar            string      `json:"avatar,omitempty"`             // The URL of the user's picture.
	Properties        Properties  `json:"properties,omitempty"`         // Your own data, which other users can read.
	PrivateProperties Properties  `json:"private_properties,omitempty"` // Your own data, which only the back end can read.
	Updated           Time        `json:"updated,omitempty"`            // When the profile last changed.
	Banned            bool        `json:"banned,omitempty"`             // The user may not sign in.
	BannedUntil       Time        `json:"banned_until,omitempty"`       // When the ban ends. Without it, the ban lasts until it is lifted.
	Deletion
}

// Root implements [Record].
func (u *User) Root() Root { return Root{User: u.ID} }

// Device is a device that receives a user's push notifications.
type Device struct {
	OfUser
	ID       string `json:"id" history:"key"`            // The device's name.
	Provider string `json:"provider" history:"required"` // The push service.
	Token    string `json:"token" history:"required"`    // The push token.
	Deletion
}

// Friend makes two users friends.
type Friend struct {
	OfUser
	Friend     wire.UserID `json:"friend" history:"key"` // The other user's id.
	OneWay     bool        `json:"one_way,omitempty"`    // The record says nothing about the other user's list of friends.
	Since      Time        `json:"since,omitempty"`      // When the friendship began.
	Source     string      `json:"source,omitempty"`     // Where the user found the friend.
	Remark     string      `json:"remark,omitempty"`     // The user's private name for the friend.
	Lists      []string    `json:"lists,omitempty"`      // The user's lists that contain the friend.
	Properties Properties  `json:"properties,omitempty"` // The user's private data about the friend.
	Deletion
}

// Block says that a user has blocked another.
type Block struct {
	OfUser
	Blocked wire.UserID `json:"blocked" history:"key"` // The id of the blocked user.
	Deletion
}
