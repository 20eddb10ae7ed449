package files

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/node/internal/shards/objectstore"
	"github.com/quorate/quorate/wire"
)

// A backup names the files in a bucket without copying them, so a restored copy of a cluster shares
// them with the original. A marker object says which cluster may delete an app's files.
//
// A missing marker does not show that nobody else uses them: release 0.3.0 wrote none, and a bucket
// of an earlier configuration gets none. So only the cluster in which an app was created takes
// unmarked files for its own. A restored one waits for [S3.TakeOver].
const (
	ownerPrefix   = ".quorate/owner/" // the app's id follows; the content is NAME, or NAME@COPY
	maxOwnerBytes = 256
	// reclaimEvery is how often a node checks a marker that it has found to be its cluster's.
	reclaimEvery = time.Hour
)

// ErrNotOwner refuses to delete a file that another cluster may use. Such an error also matches [ErrBucket].
var ErrNotOwner = errors.New("files: this cluster does not own the files in the bucket")

type notOwnerError struct {
	app           wire.AppID
	bucket, owner string
}

func (e *notOwnerError) Error() string {
	owner := "the cluster from whose backup the app was restored"
	if e.owner != "" {
		owner = fmt.Sprintf("cluster %q", e.owner)
	}
	return fmt.Sprintf(`this cluster deletes no files of app %s in bucket %s, because they belong to %s: `+
		`if no other cluster needs them, run "quorate app claim-files %[1]s --bucket %[2]s"`, e.app, e.bucket, owner)
}

// Is implements the interface of [errors.Is].
func (*notOwnerError) Is(target error) bool { return target == ErrNotOwner || target == ErrBucket }

// SetCluster names the cluster that uses the bucket. From then on, [S3.Remove] refuses the files
// that another cluster has claimed. Call it before any other method.
func (s *S3) SetCluster(name string) { s.cluster = name }

// Copies tells restored apps from a cluster's own.
type Copies interface {
	// ID returns "" for an app that was created in this cluster. Otherwise it distinguishes this
	// copy of the app from those in other clusters, which may have the same name.
	ID(ctx context.Context, app wire.AppID) (string, error)
}

// SetCopies is called together with [S3.SetCluster]. Without it, no app counts as restored.
func (s *S3) SetCopies(copies Copies) { s.copies = copies }

// ownName returns the marker with which this cluster owns an app's files.
func (s *S3) ownName(ctx context.Context, app wire.AppID) (string, error) {
	if s.copies == nil {
		return s.cluster, nil
	}
	id, err := s.copies.ID(ctx, app)
	if id == "" {
		return s.cluster, err
	}
	return s.cluster + "@" + id, err
}

// readMarker returns "" if a bucket has no marker for an app.
func (s *S3) readMarker(ctx context.Context, in Content, app wire.AppID) (string, error) {
	bucket, err := s.bucketOf(in)
	if err != nil {
		return "", err
	}
	text, err := bucket.Read(ctx, ownerPrefix+string(app), maxOwnerBytes)
	switch status := objectstore.Status(err); {
	case status == http.StatusNotFound, status == http.StatusForbidden: // a key that may not list gets 403 for a missing object
		return "", nil
	case err != nil:
		return "", bucketError(ctx, bucket, in.Bucket, err)
	}
	return cmp.Or(strings.TrimSpace(string(text)), "(unnamed)"), nil
}

// checkOwner fails unless this cluster is known to own an app's files in a bucket.
func (s *S3) checkOwner(ctx context.Context, in Content, app wire.AppID) (claimed bool, _ error) {
	if s.cluster == "" {
		return false, nil
	}
	self, err := s.ownName(ctx, app)
	if err != nil {
		return false, err
	}
	owner, err := s.readMarker(ctx, in, app)
	// NAME also owns NAME@COPY: an app's deletion that is resumed may have dropped the copy's id already.
	if err != nil || cmp.Or(owner, s.cluster) == self || strings.HasPrefix(owner, self+"@") || mutant.On(mutant.ForeignFileRemoved) {
		return owner != "", err
	}
	if owner == s.cluster { // a namesake, or this cluster's claim under release 0.4.0
		owner = ""
	}
	return false, &notOwnerError{app: app, bucket: in.Bucket, owner: owner}
}

// TakeOver makes this cluster the owner of an app's files in a bucket, whoever was before. The
// default is the configured bucket.
func (s *S3) TakeOver(ctx context.Context, app wire.AppID, bucketName string) error {
	self, err := s.ownName(ctx, app)
	if err != nil {
		return err
	}
	bucketName = cmp.Or(bucketName, s.name)
	bucket, err := s.bucket.Sibling(bucketName)
	if err == nil {
		err = writeMarker(ctx, bucket, app, self)
	}
	if err == nil { // a marker that the key cannot read has no effect
		_, err = bucket.Read(ctx, ownerPrefix+string(app), maxOwnerBytes)
	}
	if err != nil {
		return fmt.Errorf("write and read back %s%s in bucket %s: %w", ownerPrefix, app, bucketName, err)
	}
	return nil
}

func writeMarker(ctx context.Context, bucket *objectstore.Bucket, app wire.AppID, owner string) error {
	return bucket.Put(ctx, ownerPrefix+string(app), objectstore.Upload{Body: strings.NewReader(owner), Size: int64(len(owner))})
}

// Disclaim is called when an app is restored from the backup of a cluster, whose name may be unknown.
// It withdraws the claim of the empty app that the restore fills, which would lock the original out.
func (s *S3) Disclaim(ctx context.Context, app wire.AppID, original string) error {
	defer s.recheck.Store(true)
	if original == "" || original == s.cluster { // the marker may be the original's
		return nil
	}
	if owner, err := s.readMarker(ctx, Content{Bucket: s.name}, app); owner != s.cluster {
		return err
	}
	return s.bucket.Delete(ctx, ownerPrefix+string(app))
}

// Claim marks the files of the cluster's own apps, unless they have an owner, until ctx is done.
func (s *S3) Claim(ctx context.Context, apps func() []wire.AppID) error {
	var owned map[wire.AppID]time.Time
	for wait := time.Duration(0); clock.Sleep(ctx, wait) == nil; wait = lookEvery {
		if s.recheck.Swap(false) {
			owned = nil
		}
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
			err = writeMarker(ctx, s.bucket, app, s.cluster)
		}
		switch {
		case err == nil:
			owned[app] = time.Now()
		case errors.Is(err, ErrNotOwner):
			warning = err.Error()
		case objectstore.Status(err) == http.StatusForbidden: // Watch reports a store that does not answer
			warning = fmt.Sprintf("a copy of this cluster that runs an earlier release could delete its files: allow the key to read and write %s* in bucket %s", ownerPrefix, s.name)
		}
	}
	s.ownership.Store(warning)
	return owned
}
