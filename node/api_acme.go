package node

import (
	"context"

	"github.com/quorate/quorate/node/internal/admin/adminapi"
	"github.com/quorate/quorate/node/internal/listeners/acme"
)

type (
	// ACMEAccount identifies the CA that issues the cluster's public certificates.
	ACMEAccount = adminapi.ACMEAccount
	// ACMEChange is the body of PATCH /v1/cluster/acme.
	ACMEChange = adminapi.ACMEChange
	// ACMEStatus is the response of /v1/cluster/acme.
	ACMEStatus = adminapi.ACMEStatus
	// DomainStatus describes the certificate of one name.
	DomainStatus = adminapi.DomainStatus
)

// The states of a [DomainStatus].
const (
	DomainPending = adminapi.DomainPending
	DomainValid   = adminapi.DomainValid
	DomainFailing = adminapi.DomainFailing
)

// DomainNames validates DNS names, and returns them in the form that certificates use.
func DomainNames(given []string) ([]string, error) { return acme.Names(given) }

// ACMETerms checks that a CA can be used, and returns the URL of its terms of service, if it has any.
func ACMETerms(ctx context.Context, a ACMEAccount) (string, error) { return acme.Terms(ctx, a) }
