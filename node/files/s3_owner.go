package files

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/node/internal/objectstore"
	"github.com/quorate/quorate/wire"
)

// A backup names the files in a bucket without copying them, so a restored copy of a cluster shares
// them with the original. A marker object says which cluster may delete an app's files.
const (
	ownerPrefix   = ".quorate/owner/" // the app's id follows; the content is the cluster's name
	maxOwnerBytes = 256
	// reclaimEvery is how often a node checks a marker that it has found to be its cluster's.
	reclaimEvery = time.Hour
)

var errForeign = errors.New("only their owner deletes them")

// SetCluster names the cluster that uses the bucket. From then on, [S3.Remove] refuses the files
// that another cluster has claimed. Call it before any other method.
func (s *S3) SetCluster(name string) { s.cluster = name }

// checkOwner fails if another cluster has claimed an app's files in a bucket, or if that is unknown.
func (s *S3) checkOwner(ctx context.Context, in Content, app wire.AppID) (claimed bool, _ error) {
	bucket, err := s.bucketOf(in)
	if err != nil || s.cluster == "" {
		return false, err
	}
	key := ownerPrefix + string(app)
	text, err := bucket.Read(ctx, key, maxOwnerBytes)
	switch owner, status := strings.TrimSpace(string(text)), objectstore.Status(err); {
	case status == http.StatusNotFound, status == http.StatusForbidden: // a key that may not list gets 403 for a missing object
		return false, nil
	case err != nil:
		return false, bucketError(ctx, bucket, in.Bucket, err)
	case owner != s.cluster && !mutant.On(mutant.ForeignFileRemoved):
		return true, fmt.Errorf("%w: the files of app %s belong to cluster %q, and %w: if that cluster is gone for good, delete the object %s in bucket %s",
			ErrBucket, app, owner, errForeign, key, in.Bucket)
	}
	return true, nil
}

// Claim marks the files of the apps that have no owner as this cluster's, until ctx is done.
func (s *S3) Claim(ctx context.Context, apps func() []wire.AppID) error {
	var owned map[wire.AppID]time.Time
	for wait := time.Duration(0); clock.Sleep(ctx, wait) == nil; wait = lookEvery {
		owned = s.claimAll(ctx, apps(), owned)
	}
	return nil
}

// claimAll is one round of Claim. It takes and returns when each app was last found to be this cluster's.
func (s *S3) claimAll(ctx context.Context, apps []wire.AppID, before map[wire.AppID]time.Time) map[wire.AppID]time.Time {
	ctx, cancel := context.WithTimeout(ctx, lookEvery)
	defer cancel()
	owned, warning := map[wire.AppID]time.Time{}, ""
	for _, app := range apps {
		if time.Since(before[app]) < reclaimEvery {
			owned[app] = before[app]
			continue
		}
		claimed, err := s.checkOwner(ctx, Content{Bucket: s.name}, app)
		if err == nil && !claimed {
			err = s.bucket.Put(ctx, ownerPrefix+string(app), objectstore.Upload{Body: strings.NewReader(s.cluster), Size: int64(len(s.cluster))})
		}
		switch {
		case err == nil:
			owned[app] = time.Now()
		case errors.Is(err, errForeign):
			warning = strings.TrimPrefix(err.Error(), ErrBucket.Error()+": ")
		case objectstore.Status(err) == http.StatusForbidden: // Watch reports a store that does not answer
			warning = fmt.Sprintf("a restored copy of this cluster could delete its files: allow the key to read and write %s* in bucket %s", ownerPrefix, s.name)
		}
	}
	s.ownership.Store(warning)
	return owned
}
