package files

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/internal/shards/objectstore"
)

const (
	// linkLife is how long a client may begin to get a file from where it was sent.
	linkLife = time.Hour
	// partBytes is how much of a file that comes through a node is in memory at a time.
	partBytes = 5 << 20
	// smallBytes is the size below which a file goes to the bucket in one request.
	smallBytes = 1 << 20
	// lookEvery is how often a node looks whether it can use the bucket.
	lookEvery = time.Minute
	// maxThrough is how many come through a node at a time.
	maxThrough = 8
)

// S3 keeps files in a bucket of a store that speaks S3. Clients bring and get them there by
// themselves, with URLs that the node signs. What the nodes' disks have stays there.
type S3 struct {
	*Cluster

	bucket  *objectstore.Bucket
	name    string // of the bucket
	through *places

	cluster string // see [S3.SetCluster]
	copies  Copies
	recheck atomic.Bool // [S3.Claim] is to forget what it has found
}

var _ Store = (*S3)(nil)

// S3Options say which bucket.
type S3Options struct {
	URL, Bucket string // such as https://s3.example.org
	// Region is where the bucket is. Default: the one that the URL or the store names, else us-east-1.
	Region               string
	AccessKey, SecretKey string
	// Addressing is "auto" (the default), "path", "virtual" or "domain": see docs/operations/object-stores.md.
	Addressing string
	// Transport carries the node's own requests. Default: the network.
	Transport http.RoundTripper
}

// NewS3 returns the store of a bucket, beside what the disks have. It does not connect.
func NewS3(disks *Cluster, o S3Options) (*S3, error) {
	bucket, err := objectstore.Open(objectstore.Options{
		URL: o.URL, Bucket: o.Bucket, Region: o.Region, Addressing: o.Addressing, AccessKey: o.AccessKey, SecretKey: o.SecretKey, Attempts: 3, Transport: o.Transport,
	})
	if err != nil {
		return nil, err
	}
	return &S3{Cluster: disks, bucket: bucket, name: o.Bucket, through: newPlaces(maxThrough)}, nil
}

// bucketOf returns the bucket that has a file, which may be one of an earlier configuration.
func (s *S3) bucketOf(c Content) (*objectstore.Bucket, error) {
	bucket, err := s.bucket.Sibling(c.Bucket)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrBucket, err)
	}
	return bucket, nil
}

// Begin implements Store.
func (s *S3) Begin(ctx context.Context, at Place, life time.Duration) (string, Content, error) {
	link, err := s.bucket.SignUpload(ctx, at.key(), life)
	if err != nil {
		return "", Content{}, err
	}
	return link, Content{Bucket: s.name}, nil
}

// Link implements Store.
//
// A store that cannot override the type sends the uploader's, which may be text/html. The uploader can
// also replace the object after any check. So each link to such a store is an attachment, which browsers
// show in img, audio and video elements but never open as a page. The node itself answers where the
// right type is essential: HEAD requests, and SVG, which browsers do not recognise by its content.
func (s *S3) Link(ctx context.Context, at Place, c Content, how Served) (string, error) {
	if c.Bucket == "" {
		return "", nil
	}
	bucket, err := s.bucketOf(c)
	if err != nil {
		return "", err
	}
	download := objectstore.Download{Method: how.Method, Type: how.Type, Disposition: how.Disposition}
	if !bucket.OverridesType() {
		if how.Method == http.MethodHead || how.Type == "image/svg+xml" {
			return "", nil
		}
		download.Type, download.Disposition = "", "attachment"
		if _, parameters, ok := strings.Cut(how.Disposition, ";"); ok {
			download.Disposition += ";" + parameters
		}
	}
	return bucket.SignDownload(ctx, at.key(), linkLife, download)
}

// Put implements Store, for the clients that send a file to a node.
func (s *S3) Put(ctx context.Context, at Place, r io.Reader) (Content, error) {
	if err := s.through.enter(at.App); err != nil {
		return Content{}, err
	}
	defer s.through.leave(at.App)
	body := &wholeBody{r: r}
	head, err := io.ReadAll(io.LimitReader(body, smallBytes))
	if err == nil {
		upload := objectstore.Upload{Body: bytes.NewReader(head), Size: int64(len(head)), PartSize: partBytes, Type: mediaType(head)}
		if len(head) == smallBytes {
			upload.Body, upload.Size = io.MultiReader(upload.Body, body), -1
		}
		err = s.bucket.Put(ctx, at.key(), upload)
	}
	switch {
	case body.err != nil:
		return Content{}, body.err
	case err != nil:
		return Content{}, bucketError(ctx, s.bucket, s.name, err)
	}
	return Content{Bucket: s.name}, nil
}

// wholeBody wraps the errors of a reader. The S3 client takes a bare io.ErrUnexpectedEOF for the
// end of the data, and would store an upload that was cut off.
type wholeBody struct {
	r   io.Reader
	err error
}

// Read implements io.Reader.
func (b *wholeBody) Read(p []byte) (int, error) {
	if b.err != nil {
		return 0, b.err
	}
	n, err := b.r.Read(p)
	if err == nil || errors.Is(err, io.EOF) {
		return n, err
	}
	b.err = fmt.Errorf("read the file: %w", err)
	return n, b.err
}

// mediaType returns the type of a picture, sound or video that begins so, and else nothing.
// Some players need it from a store that cannot override the type.
func mediaType(head []byte) string {
	kind := http.DetectContentType(head)
	if family, _, _ := strings.Cut(kind, "/"); family == "image" || family == "audio" || family == "video" {
		return kind
	}
	return ""
}

// Open implements Store.
func (s *S3) Open(ctx context.Context, at Place, c Content) (io.ReadSeekCloser, error) {
	if c.Bucket == "" {
		return s.Cluster.Open(ctx, at, c)
	}
	bucket, err := s.bucketOf(c)
	if err != nil {
		return nil, err
	}
	o, err := bucket.Open(ctx, at.key())
	if err != nil {
		return nil, bucketError(ctx, bucket, c.Bucket, err)
	}
	return o, nil
}

// Remove implements Store.
func (s *S3) Remove(ctx context.Context, at Place, c Content) error {
	if c.Bucket == "" {
		return nil
	}
	bucket, err := s.bucketOf(c)
	if err != nil {
		return err
	}
	if _, err := s.checkOwner(ctx, c, at.App); err != nil {
		return err
	}
	if err := bucket.Delete(ctx, at.key()); err != nil {
		return bucketError(ctx, bucket, c.Bucket, err)
	}
	return nil
}

// bucketError says what went wrong. A file is absent only from a bucket that is there.
func bucketError(ctx context.Context, bucket *objectstore.Bucket, name string, err error) error {
	reason := ErrBucket
	switch status := objectstore.Status(err); {
	case status == http.StatusNotFound:
		if there, _ := bucket.Exists(ctx); there {
			reason = ErrAbsent
		}
	case status == 0, status >= http.StatusInternalServerError:
		reason = fmt.Errorf("%w: %w", ErrBucket, ErrSilent)
	}
	return fmt.Errorf("%w: %s: %w", reason, name, err)
}

// Watch looks from time to time whether the nodes can use the bucket, until ctx is done.
func (s *S3) Watch(ctx context.Context) error {
	for wait := time.Duration(0); clock.Sleep(ctx, wait) == nil; wait = lookEvery {
		s.trouble.Store(s.look(ctx))
	}
	return nil
}

// look says what keeps the nodes from using the bucket; empty: nothing. Who may list it is told what is
// not there; who may not cannot tell an upload that has not come.
func (s *S3) look(ctx context.Context) string {
	soon, cancel := context.WithTimeout(ctx, lookEvery/2)
	defer cancel()
	err := s.bucket.Check(soon)
	if err == nil || ctx.Err() != nil {
		return ""
	}
	switch status, advice := objectstore.Status(err), s.bucket.Advice(err); {
	case advice != "":
		return advice
	case status == http.StatusNotFound:
		return fmt.Sprintf("it has no bucket %q", s.name)
	case status == http.StatusForbidden:
		return fmt.Sprintf("the key lacks the right to list the bucket %q (s3:ListBucket), or is none", s.name)
	case status == 0, status >= http.StatusInternalServerError:
		return "it does not answer"
	default:
		return fmt.Sprintf("it answers with status %d", status)
	}
}
