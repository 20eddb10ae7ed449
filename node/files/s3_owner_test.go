package files

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/node/files/s3test"
	"github.com/quorate/quorate/wire"
)

// memoryBucket serves GetObject, PutObject and DeleteObject.
type memoryBucket struct{ objects sync.Map }

func (b *memoryBucket) ServeHTTP(rw http.ResponseWriter, r *http.Request) {
	rw.Header().Set("ETag", `"1"`)
	switch object, ok := b.objects.Load(r.URL.Path); {
	case r.Method == http.MethodPut:
		body, _ := io.ReadAll(r.Body)
		b.objects.Store(r.URL.Path, string(body))
	case r.Method == http.MethodDelete:
		b.objects.Delete(r.URL.Path)
		rw.WriteHeader(http.StatusNoContent)
	case ok:
		text, _ := object.(string)
		http.ServeContent(rw, r, "", time.Now(), strings.NewReader(text))
	default:
		rw.WriteHeader(http.StatusNotFound)
	}
}

func TestRestoredCopyLeavesBucketAlone(t *testing.T) {
	server := httptest.NewTLSServer(new(memoryBucket))
	defer server.Close()
	checkBucketOwner(t, S3Options{URL: server.URL, Transport: server.Client().Transport})
}

func TestBucketOwnerInMinIO(t *testing.T) {
	if testing.Short() {
		t.Skip("it starts MinIO")
	}
	checkBucketOwner(t, S3Options{URL: s3test.Start(t, "files")})
}

func checkBucketOwner(t *testing.T, o S3Options) {
	o.Bucket, o.Region, o.AccessKey, o.SecretKey = "files", "us-east-1", s3test.AccessKey, s3test.SecretKey
	ctx, apps := t.Context(), []wire.AppID{place.App}
	start := func(cluster string) *S3 {
		s, err := NewS3(newRoom(t).nodes["n1"].Cluster, o)
		if err != nil {
			t.Fatal(err)
		}
		s.SetCluster(cluster)
		s.claimAll(ctx, apps, nil)
		return s
	}
	original, restored := start("original"), start("restored")
	removes := func(s *S3, want bool) {
		t.Helper()
		content, err := original.Put(ctx, place, strings.NewReader("photo"))
		if err != nil {
			t.Fatal(err)
		}
		err = s.Remove(ctx, place, content)
		left, _ := original.bucket.Read(ctx, place.key(), 100)
		if (len(left) == 0) != want || errors.Is(err, ErrNotOwner) == want || (s.ownership.Load() == "") != want {
			t.Errorf("%s: %v; %q is left, with the warning %q; want it removed: %t", s.cluster, err, left, s.ownership.Load(), want)
		}
	}
	removes(restored, false)
	removes(original, true)
	if err := original.bucket.Delete(ctx, ".quorate/owner/"+string(place.App)); err != nil {
		t.Fatal(err)
	}
	restored.claimAll(ctx, apps, nil)
	original.claimAll(ctx, apps, nil)
	removes(restored, true)
	removes(original, false)
}
