package attachments

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"net/http"
	"strconv"
	"time"

	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/node/files"
	"github.com/quorate/quorate/node/internal/listeners/httpjson"
	"github.com/quorate/quorate/node/internal/requests/frontend"
	"github.com/quorate/quorate/node/ratelimit"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// A file is uploaded in parts. The transfer of a part is allowed to pause for up to stallTimeout. Apart from that
// allowance, it must average at least slowestRate bytes a second.
const stallTimeout, slowestRate = 30 * time.Second, 4 << 10

// Begin starts an upload, or finds the one that the user has started with the same key.
func (s *Service) Begin(ctx context.Context, r state.Reader, key string, header state.FileHeader) (*pb.Upload, error) {
	settings, limits := s.settings(r.App), s.Limits.Limits(r.App)
	if header.Size > int64(settings.MaxBytes) {
		return nil, wire.Errorf(wire.CodeLimit, "", "the file has %d bytes, and the setting files.size allows %d", header.Size, settings.MaxBytes)
	}
	sum := sha256.Sum256([]byte(string(r.Conversation) + "\x00" + string(r.User) + "\x00" + key))
	ref := state.FileRef{Conversation: r.Conversation, ID: hex.EncodeToString(sum[:16])}
	result, err := s.Shards.Change(ctx, kernel.Header{App: r.App, Actor: r.User}, &state.BeginUpload{FileRef: ref, Header: header, Secret: rand.Text()})
	if err != nil {
		return nil, err
	}
	if result.Refusal != kernel.None {
		return nil, protocol.Refused("", result.Refusal, result.Text)
	}
	file, err := state.DecodeFile(result.Data)
	if err != nil {
		return nil, err
	}
	if missing := file.Size - file.Received(); limits != nil && missing > 0 {
		if err := limits.Check(uploadUse(file.Owner, missing)); err != nil {
			return nil, err
		}
	}
	l := link{r, ref.ID, forUpload, s.Shards.Millis() + settings.LinkTTL.Milliseconds()}
	return &pb.Upload{
		FileId: ref.ID, Url: Path + l.token(file.Secret), Received: uint64(file.Received()), PartSize: uint64(file.PartSize()), ExpiresMillis: file.Expires,
	}, nil
}

func uploadUse(user wire.UserID, bytes int64) frontend.Use {
	return frontend.Use{User: user, Class: ratelimit.UploadBytes, Amount: bytes, Stores: true}
}

// Charge counts bytes against a user's upload rate and the app's storage quota.
func (s *Service) Charge(ctx context.Context, app wire.AppID, user wire.UserID, bytes int64) error {
	if limits := s.Limits.Limits(app); limits != nil {
		return limits.Take(ctx, uploadUse(user, bytes))
	}
	return nil
}

// receive stores the parts in the body of a PUT. Parts that were stored before a failure are kept.
func (s *Service) receive(rw http.ResponseWriter, r *http.Request, file state.FileRow) error {
	if err := checkRange(r, file.File); err != nil {
		return err
	}
	for end := file.Received() + r.ContentLength; file.Received() < end; {
		size := min(file.PartSize(), end-file.Received())
		if err := s.Charge(r.Context(), file.App, file.Owner, size); err != nil {
			return err
		}
		body := &partBody{from: r.Body, left: size, deadlines: http.NewResponseController(rw), due: time.Now().Add(stallTimeout)}
		part, err := s.put(r.Context(), file, body, size)
		if body.broken {
			return wire.Errorf(wire.CodeUnavailable, "", "the body was cut off or too slow: resume at offset %d", file.Received())
		}
		if err != nil {
			return err
		}
		if _, err := s.record(r.Context(), file, &state.AddFilePart{FileRef: file.FileRef, Index: uint64(len(file.Parts)), Part: part}, part); err != nil {
			return err
		}
		file.Parts = append(file.Parts, part)
	}
	httpjson.Write(rw, http.StatusOK, map[string]int64{"received": file.Received()})
	return nil
}

// checkRange refuses a PUT unless it continues the file at its current offset, with whole parts.
func checkRange(r *http.Request, file *state.File) (err error) {
	var offset int64
	if query := r.URL.Query(); query.Has("offset") {
		offset, err = strconv.ParseInt(query.Get("offset"), 10, 64)
	}
	switch n, missing := r.ContentLength, file.Size-file.Received(); {
	case err != nil || offset < 0 || n < 0:
		return wire.Errorf(wire.CodeInvalid, "", "a PUT needs a Content-Length, and its offset must be a number of bytes")
	case offset != file.Received():
		return wire.Errorf(wire.CodeConflict, "", "the upload continues at offset %d, not %d", file.Received(), offset)
	case n > missing, n < missing && (n == 0 || n%file.PartSize() != 0):
		return wire.Errorf(wire.CodeInvalid, "", "the body has %d bytes: send the remaining %d, or whole parts of %d", n, missing, file.PartSize())
	}
	return nil
}

// put stores a new blob, which is a part or a thumbnail of a file, in the file store.
func (s *Service) put(ctx context.Context, file state.FileRow, body io.Reader, size int64) (state.Blob, error) {
	blob := state.Blob{Name: rand.Text(), Size: size}
	at, _ := files.Locate(file, blob)
	content, err := s.Store.Put(ctx, at, body)
	if err != nil {
		return blob, storeError(err)
	}
	if blob.Bucket = content.Bucket; blob.Bucket == "" {
		blob.Sum = content.Sum[:]
	}
	return blob, nil
}

var errCutOff = errors.New("the body ends within a part")

// partBody reads exactly one part from a request's body.
type partBody struct {
	from      io.Reader
	left      int64
	deadlines *http.ResponseController
	due       time.Time // the time at which the part counts as too slow; each byte that arrives moves this time later
	broken    bool      // reading the request body failed; recorded here because the file store might not wrap the errors of Read
}

// Read implements io.Reader.
func (b *partBody) Read(p []byte) (int, error) {
	if b.left == 0 {
		return 0, io.EOF
	}
	_ = b.deadlines.SetReadDeadline(time.Now().Add(min(time.Until(b.due), stallTimeout))) // fails if the response writer has no real connection, which is harmless
	n, err := b.from.Read(p[:min(int64(len(p)), b.left)])
	b.left, b.due = b.left-int64(n), b.due.Add(time.Duration(n)*time.Second/slowestRate)
	if err != nil && b.left > 0 {
		b.broken = true
		return n, errCutOff
	}
	return n, nil
}
