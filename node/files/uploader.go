package files

import (
	"encoding/json"

	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/wire"
)

// SecretUploader is the secret of a file's object that holds the id of the user who uploaded it,
// if the request had a session.
const SecretUploader = "uploader"

// BelongsTo reports whether a user uploaded a file, or its uploader named them in metaData.owner.
// LeanCloud's SDKs set that to the current user, so it also covers older and imported files.
func BelongsTo(file *document.Document, user wire.UserID) bool {
	var meta struct {
		Owner wire.UserID `json:"owner"`
	}
	var uploader wire.UserID
	_ = json.Unmarshal(file.Column("metaData"), &meta) // an invalid value leaves the owner empty
	for _, secret := range file.Secrets {
		if secret.Name == SecretUploader {
			_ = json.Unmarshal(secret.Value, &uploader)
		}
	}
	return user != "" && (uploader == user || uploader == "" && meta.Owner == user && user != anonymousOwner)
}

// anonymousOwner is the owner that the SDKs set if no user is signed in.
const anonymousOwner = "unknown"
