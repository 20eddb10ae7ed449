package backup

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"net/url"
	"strings"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
)

// bucket is a place in a store that speaks S3.
type bucket struct {
	client       *minio.Client
	name, prefix string
}

func newBucket(where string, getenv func(string) string) (Place, error) {
	id, secret := getenv("AWS_ACCESS_KEY_ID"), getenv("AWS_SECRET_ACCESS_KEY")
	u, err := url.Parse(getenv("AWS_ENDPOINT_URL"))
	if err != nil || u.Host == "" || id == "" || secret == "" {
		return nil, errors.New("s3:// wants AWS_ENDPOINT_URL, such as https://s3.example.org, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY in the environment")
	}
	b := &bucket{}
	b.name, b.prefix, _ = strings.Cut(strings.TrimRight(where, "/")+"/", "/")
	b.client, err = minio.New(u.Host, &minio.Options{
		Creds: credentials.NewStaticV4(id, secret, getenv("AWS_SESSION_TOKEN")), Secure: u.Scheme != "http", Region: cmp.Or(getenv("AWS_REGION"), "us-east-1"),
	})
	return b, err
}

func (b *bucket) Put(ctx context.Context, name string, data []byte) error {
	_, err := b.client.PutObject(ctx, b.name, b.prefix+name, bytes.NewReader(data), int64(len(data)), minio.PutObjectOptions{})
	return err
}

func (b *bucket) Get(ctx context.Context, name string) ([]byte, error) {
	o, err := b.client.GetObject(ctx, b.name, b.prefix+name, minio.GetObjectOptions{})
	if err != nil {
		return nil, err
	}
	defer func() { _ = o.Close() }()
	data, err := io.ReadAll(io.LimitReader(o, maxObjectBytes))
	if minio.ToErrorResponse(err).Code == "NoSuchKey" {
		return nil, fs.ErrNotExist
	}
	return data, err
}

func (b *bucket) List(ctx context.Context, dir string) (all []string, _ error) {
	for o := range b.client.ListObjectsIter(ctx, b.name, minio.ListObjectsOptions{Prefix: b.prefix + dir + "/", Recursive: true}) {
		if o.Err != nil {
			return nil, o.Err
		}
		all = append(all, strings.TrimPrefix(o.Key, b.prefix))
	}
	return all, ctx.Err()
}

func (b *bucket) Delete(ctx context.Context, name string) error {
	return b.client.RemoveObject(ctx, b.name, b.prefix+name, minio.RemoveObjectOptions{})
}
