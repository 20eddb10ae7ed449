package people

import (
	"context"
	"errors"
	"strings"

	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/node/data"
)

// Proof is what somebody signs in with: one of the names, and the password or a code that
// was sent to his phone.
type Proof struct {
	Name     string `json:"username"`
	Email    string `json:"email"`
	Phone    string `json:"mobilePhoneNumber"`
	Password string `json:"password"`
	Code     string `json:"smsCode"`
}

// LogIn returns the user who somebody proves to be.
func (p *People) LogIn(ctx context.Context, v *Visit, proof *Proof) (*User, error) {
	column, name := columnName, proof.Name
	switch {
	case proof.Name != "":
	case proof.Email != "":
		column, name = columnEmail, proof.Email
	case proof.Phone != "":
		column, name = columnPhone, proof.Phone
	default:
		return nil, ErrNoName
	}
	o, err := p.holder(ctx, v, column, name)
	if err != nil {
		return nil, err
	}
	if column == columnPhone && proof.Code != "" {
		if err := p.CheckCode(ctx, v, name, proof.Code); err != nil {
			return nil, err
		}
		return p.phoneIsTheirs(ctx, v, o, proof.Password)
	}
	if o, err = p.prove(ctx, v, o, proof.Password); err != nil {
		return nil, err
	}
	if v.Settings.VerifyEmail == appsettings.VerifyRequired && unverifiedEmail(o.Columns) != "" {
		return nil, ErrUnverified
	}
	return signedIn(o), nil
}

// prove checks the password of an account, and returns the account. It replaces a hash
// that is not made as it is today.
func (p *People) prove(ctx context.Context, v *Visit, o *data.Object, password string) (*data.Object, error) {
	if password == "" {
		return nil, ErrNoPassword
	}
	try, err := p.begin(ctx, v.App, v.passwordBounds(o))
	if err != nil {
		return nil, err
	}
	right, old, err := p.hashes.is(ctx, textOf(o.Secrets[secretPassword]), password)
	switch {
	case err != nil:
		try.end(ctx, tryUndone)
		return nil, err
	case !right:
		try.end(ctx, tryFailed)
		return nil, ErrPassword
	}
	try.end(ctx, tryPassed)
	if old {
		return p.rehash(ctx, v, o, password)
	}
	return o, nil
}

// rehash stores another hash of the same password. If that cannot be done now, it is at the
// next login.
func (p *People) rehash(ctx context.Context, v *Visit, o *data.Object, password string) (*data.Object, error) {
	hash, err := p.hashes.hash(ctx, password)
	if err != nil {
		return o, nil //nolint:nilerr // the user has proved who he is
	}
	d := newDraft()
	d.secrets[secretPassword], d.updated = jsonOf(hash), o.Updated
	if !strings.HasPrefix(textOf(o.Secrets[secretPassword]), argonPrefix) {
		d.secrets[secretRehashed] = jsonOf(digest(hash))
	}
	// Whoever changes the password changes the session too, and that must stay.
	same := []byte(`{"` + columnSession + `":` + string(o.Columns[columnSession]) + `}`)
	changed, err := p.save(ctx, v, o.ID, d, same)
	switch {
	case errors.Is(err, data.ErrCondition), errors.Is(err, ErrNoUser):
		return nil, ErrBusy
	case err != nil:
		return o, nil //nolint:nilerr // as above
	default:
		return changed, nil
	}
}
