package people

import (
	"encoding/json"
	"errors"
	"time"
)

const (
	phoneCodeLife = 10 * time.Minute
	mailCodeLife  = 24 * time.Hour
)

// ErrBadTTL is returned when a request for an SMS code has a ttl that cannot be honoured.
var ErrBadTTL = errors.New("ttl must be a number of minutes, at least 1")

// maxPhoneCodeLife matches LeanCloud's limit. The ttl needs a cap because the client chooses it, and an attacker could
// use a long one to guess another user's code.
const maxPhoneCodeLife = 30 * time.Minute

// requestedLife returns how long an SMS code is valid. Apps send the minutes as a number or as a
// string, and some SDKs send 0 for the default. A longer ttl gets [maxPhoneCodeLife] and is not refused,
// since earlier releases accepted any.
func requestedLife(ttl json.RawMessage) (time.Duration, error) {
	if text := string(ttl); text == "" || text == "null" || text == `""` {
		return phoneCodeLife, nil
	}
	var number json.Number
	if json.Unmarshal(ttl, &number) != nil {
		return 0, ErrBadTTL
	}
	switch minutes, err := number.Float64(); {
	case err == nil && minutes == 0:
		return phoneCodeLife, nil
	case err != nil || minutes < 1:
		return 0, ErrBadTTL
	default:
		return time.Duration(min(minutes, maxPhoneCodeLife.Minutes()) * float64(time.Minute)), nil
	}
}
