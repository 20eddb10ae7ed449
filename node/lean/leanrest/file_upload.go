package leanrest

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"time"

	"github.com/quorate/quorate/node/auth"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/files"
	"github.com/quorate/quorate/node/lean/leandoc"
	"github.com/quorate/quorate/shard/jsonop"
)

func tooLarge(most int) error {
	return &failure{status: http.StatusRequestEntityTooLarge, code: codeTooLarge, text: "the file has more than " + jsonText(most) + " bytes, which the app's setting files.size allows"}
}

// received is content that a node has stored. Content in a bucket does not state its size and hash itself.
type received struct {
	content files.Content
	size    int64
	sum     files.Sum
}

// put stores a request's body.
func (c *contents) put(r *http.Request, at files.Place, u *upload) (received, error) {
	if err := u.fits(r.ContentLength); err != nil {
		return received{}, err
	}
	most := u.settings.MaxBytes
	body := &uploadBody{Reader: http.MaxBytesReader(nil, r.Body, int64(most)), upload: u}
	hash := sha256.New()
	content, err := c.host.Files().Put(r.Context(), at, io.TeeReader(body, hash))
	if err == nil {
		return received{content, body.size, files.Sum(hash.Sum(nil))}, nil
	}
	u.refundBytes(body.size)
	switch {
	case body.refusal != nil:
		return received{}, body.refusal
	case errors.As(err, new(*http.MaxBytesError)):
		return received{}, tooLarge(most)
	default:
		return received{}, storeFailed(err)
	}
}

// storeFailed is what a client gets to know of an error of the files' store.
func storeFailed(err error) error {
	later := &failure{status: http.StatusServiceUnavailable, code: codeInternal, after: time.Second}
	switch {
	case err == nil:
		return nil
	case errors.Is(err, files.ErrShare):
		return &failure{status: http.StatusTooManyRequests, code: codeTooMany, text: "the app has too many files on their way at this node: ask again", after: busyTime}
	case errors.Is(err, files.ErrBusy):
		later.text, later.after = "too many files are on their way at this node: ask again", busyTime
	case errors.Is(err, files.ErrFull):
		later.text = "the disks of the cluster are full"
	case errors.Is(err, files.ErrNotOwner):
		later.text = `another cluster owns the app's files, so this one does not delete them: the operator can change that with "quorate app claim-files"`
	case errors.Is(err, files.ErrBucket):
		later.text = "the store with the app's files cannot be used: ask again"
	case errors.Is(err, files.ErrTooFew), errors.Is(err, files.ErrAbsent):
		later.text = "too few nodes can be reached: ask again"
	default:
		return wrong(codeOther, "the file did not arrive whole: nothing was stored")
	}
	return later
}

// createPendingFile makes the object of a file that is still to come.
func (q *request) createPendingFile(id string, f *sentFile, content files.Content, until time.Time) (*data.Object, error) {
	content.Until = until.UnixMilli()
	if content.Bucket != "" {
		content.Size = int64(q.settings.Files.MaxBytes)
	}
	return q.createFile(id, f, data.Change{Path: files.ColumnContent, Op: jsonop.Set, Value: content.Column()})
}

func beginFile(q *request) (any, error) {
	f, err := q.readSentFile()
	if err != nil {
		return nil, err
	}
	if err := q.checkFileKey(f); err != nil {
		return nil, err
	}
	id, served := q.newFile(f)
	elsewhere, content, err := q.host.Files().Begin(q.ctx(), files.Place{App: q.app.ID, ID: id}, files.UploadLife)
	if err != nil {
		return nil, err
	}
	if err := q.newUpload().beginWithToken(f.Meta, elsewhere != ""); err != nil {
		return nil, err
	}
	until := time.UnixMilli(q.host.Millis()).Add(files.UploadLife)
	made, err := q.createPendingFile(id, f, content, until)
	if err != nil {
		return nil, err
	}
	leave := auth.IssueUpload(auth.Upload{App: q.app.ID, File: id, Until: until}, auth.KeysOf(&q.app))
	if elsewhere == "" {
		elsewhere = q.fileBaseURL() + served + "?" + leaveName + "=" + leave + q.uploadExemption(id, until) + q.uploadUser(id, until)
	}
	return map[string]any{
		"objectId": id, "createdAt": leandoc.Time(made.Created), "url": f.URL, "mime_type": f.Type, "name": f.Name, "upload_url": elsewhere, "token": leave,
		"provider": "s3", "bucket": string(q.app.ID), "key": f.Key,
	}, nil
}

// endFile forgets a file that has not arrived.
func endFile(r *request) (any, error) {
	var said struct {
		Token  string `json:"token"`
		Result *bool  `json:"result"`
	}
	if err := r.decode(&said); err != nil {
		return nil, err
	}
	leave, err := auth.ReadUpload(r.app.ID, said.Token, auth.KeysOf(&r.app), time.UnixMilli(r.host.Millis()))
	if err != nil || said.Result == nil {
		return struct{}{}, nil //nolint:nilerr // it is nothing but a hint
	}
	if *said.Result {
		return struct{}{}, r.checkUploadedSize(leave.File)
	}
	err = r.removeFile(leave.File, json.RawMessage(files.NotArrived))
	if failure404(err) != nil || failureOf(err).code == codeCondition {
		err = nil
	}
	return struct{}{}, err
}

// checkUploadedSize removes a file that is too large, and went past the nodes.
func (q *request) checkUploadedSize(id string) error {
	object, err := q.host.Objects().Get(q.ctx(), data.Place{App: q.app.ID, Class: files.Class, ID: id}, data.Asker{Node: true})
	if err != nil {
		return err
	}
	content, _ := files.ContentOf(object.Columns[files.ColumnContent])
	if content.Bucket == "" {
		return nil
	}
	from, err := q.host.Files().Open(q.ctx(), files.Place{App: q.app.ID, ID: id}, content)
	if err != nil {
		return storeFailed(err)
	}
	defer func() { _ = from.Close() }()
	if size, err := from.Seek(0, io.SeekEnd); err != nil || size <= int64(q.settings.Files.MaxBytes) {
		return err
	}
	return errors.Join(tooLarge(q.settings.Files.MaxBytes), q.removeFile(id, nil))
}

// storeFile stores the request's body.
func storeFile(q *request) (any, error) {
	f := &sentFile{Name: q.http.PathValue("name"), Type: q.http.Header.Get("Content-Type")}
	if err := q.checkNewFile(f); err != nil {
		return nil, err
	}
	if err := q.newUpload().begin(q.http.ContentLength); err != nil {
		return nil, err
	}
	id, _ := q.newFile(f)
	made, size, err := q.storeContent(files.Place{App: q.app.ID, ID: id}, f)
	if err != nil {
		return nil, err
	}
	return map[string]any{"objectId": id, "createdAt": leandoc.Time(made.Created), "url": f.URL, "name": f.Name, "size": size}, nil
}

// storeContent stores the body, and makes its object: before, if the content goes to a bucket, since without one
// nobody would remove it there.
func (q *request) storeContent(at files.Place, f *sentFile) (made *data.Object, size int64, err error) {
	_, content, err := q.host.Files().Begin(q.ctx(), at, files.UploadLife)
	if err == nil && content.Bucket != "" {
		made, err = q.createPendingFile(at.ID, f, content, time.UnixMilli(q.host.Millis()).Add(files.UploadLife))
	}
	if err != nil {
		return nil, 0, err
	}
	got, err := q.door.contents.put(q.http, at, q.newUpload())
	if err != nil {
		return nil, 0, err
	}
	ctx, cancel := context.WithTimeout(q.ctx(), requestTimeout)
	defer cancel()
	if made != nil {
		return made, got.size, q.door.contents.name(ctx, made, at, got)
	}
	f.Meta, _ = json.Marshal(map[string]int64{"size": got.size}) // never fails
	q.http = q.http.WithContext(ctx)
	made, err = q.createFile(at.ID, f, data.Change{Path: files.ColumnContent, Op: jsonop.Set, Value: got.content.Column()})
	return made, got.size, err
}
