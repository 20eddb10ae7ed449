package objectstore

import (
	"errors"
	"fmt"

	"github.com/minio/minio-go/v7"
)

// Status returns the HTTP status with which a store refused a request, or 0 if it did not answer.
func Status(err error) int {
	answer, _ := errors.AsType[minio.ErrorResponse](err)
	return answer.StatusCode
}

// IsNoSuchKey tells whether a store said that an object does not exist.
func IsNoSuchKey(err error) bool {
	answer, _ := errors.AsType[minio.ErrorResponse](err)
	return answer.Code == minio.NoSuchKey
}

// Advice returns the change of configuration that an error of this bucket calls for, if one is known.
func (b *Bucket) Advice(err error) string {
	answer, _ := errors.AsType[minio.ErrorResponse](err)
	b.mu.Lock()
	used := b.region
	b.mu.Unlock()
	switch region := otherRegion(err); {
	case b.endpoint.hasBucket:
		return "the endpoint begins with the name of a bucket: remove that part"
	case region != "" && region != used:
		return fmt.Sprintf("the bucket is in the region %s, not %s: set that region, or none", region, used)
	case answer.Code == "PathStyleDomainForbidden", answer.Code == "SecondLevelDomainForbidden":
		return fmt.Sprintf("the store wants the bucket in the host name: set the addressing to %q", Virtual)
	case answer.Code == "PublicEndpointForbidden":
		return fmt.Sprintf("this account cannot use the public endpoint: bind a domain to the bucket, and use it with the addressing %q", Domain)
	}
	return ""
}

func (b *Bucket) explain(err error) error {
	if err == nil {
		return nil
	}
	if advice := b.Advice(err); advice != "" {
		return fmt.Errorf("%w (%s)", err, advice)
	}
	return err
}
