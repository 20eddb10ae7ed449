package leanrest

import (
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/quorate/quorate/node/classes"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/people"
)

// LeanCloud's error codes for accounts.
const (
	codeReadOnly     = 117
	codeBadEmail     = 125
	codeBadPhone     = 127
	codeTaken        = 137
	codeNoName       = 200
	codeNoPassword   = 201
	codeNameTaken    = 202
	codeEmailTaken   = 203
	codeNoEmail      = 204
	codeNoEmailUser  = 205
	codeNoSession    = 206
	codePassword     = 210
	codeNoPhone      = 212
	codeNoPhoneUser  = 213
	codePhoneTaken   = 214
	codeUnverified   = 215
	codeLocked       = 219
	codeNoLinkedID   = 250
	codeThirdParty   = 251
	codeTooManyCodes = 601
	codeNotSent      = 602
	codeWrongCode    = 603
)

// cause maps an error to its HTTP status and LeanCloud code.
type cause struct {
	err          error
	status, code int
	fullText     bool // send the client the whole error message, not only the text of err
}

// causes lists the errors about objects and accounts. If an error matches several entries, the first one applies.
func causes() []cause {
	return []cause{
		{people.ErrNoUser, http.StatusBadRequest, codeNoUser, false},
		{people.ErrPassword, http.StatusBadRequest, codePassword, false},
		{people.ErrSession, http.StatusForbidden, codeNoSession, false},
		{people.ErrNoName, http.StatusBadRequest, codeNoName, false},
		{people.ErrNoPassword, http.StatusBadRequest, codeNoPassword, false},
		{people.ErrNoPhone, http.StatusBadRequest, codeNoPhone, false},
		{people.ErrNoPhoneUser, http.StatusBadRequest, codeNoPhoneUser, false},
		{people.ErrBadTTL, http.StatusBadRequest, codeOther, false},
		{people.ErrBadPhone, http.StatusBadRequest, codeBadPhone, false},
		{people.ErrDoubted, http.StatusBadRequest, codeUnverified, false},
		{people.ErrNoEmail, http.StatusBadRequest, codeNoEmail, false},
		{people.ErrNoEmailUser, http.StatusBadRequest, codeNoEmailUser, false},
		{people.ErrBadEmail, http.StatusBadRequest, codeBadEmail, false},
		{people.ErrCode, http.StatusBadRequest, codeWrongCode, false},
		{people.ErrTooSoon, http.StatusTooManyRequests, codeTooManyCodes, false},
		{people.ErrNotSent, http.StatusBadGateway, codeNotSent, false},
		{people.ErrServer, http.StatusBadGateway, codeNotSent, false},
		{people.ErrNoServer, http.StatusBadRequest, codeNotSent, false},
		{people.ErrThirdParty, http.StatusBadRequest, codeThirdParty, false},
		{people.ErrThirdClosed, http.StatusForbidden, codeThirdParty, false},
		{people.ErrNoThirdID, http.StatusBadRequest, codeNoLinkedID, false},
		{data.ErrIndexing, http.StatusServiceUnavailable, codeInternal, false},
		{data.ErrOldScan, http.StatusServiceUnavailable, codeInternal, false},
		{classes.ErrBackfilling, http.StatusServiceUnavailable, codeInternal, false},
		{people.ErrBusy, http.StatusServiceUnavailable, codeInternal, false},
		{people.ErrInvalid, http.StatusBadRequest, codeOther, true},
		{data.ErrNotFound, http.StatusNotFound, codeObjectNotFound, true},
		{data.ErrForbidden, http.StatusForbidden, codeForbidden, true},
		{data.ErrTaken, http.StatusBadRequest, codeTaken, true},
		{data.ErrExists, http.StatusBadRequest, codeTaken, true},
		{data.ErrTooLarge, http.StatusBadRequest, codeObjectTooLarge, true},
		{data.ErrInvalid, http.StatusBadRequest, codeOther, true},
		{classes.ErrReadOnly, http.StatusForbidden, codeReadOnly, true},
		{classes.ErrRequired, http.StatusBadRequest, codeMissing, true},
		{classes.ErrClass, http.StatusBadRequest, codeClassName, true},
	}
}

// causeOf converts an error about objects or accounts to a failure. It returns nil for any other error.
func causeOf(err error) *failure {
	if f := accountLimitFailure(err); f != nil {
		return f
	}
	if f := objectFailure(err); f != nil {
		return f
	}
	if locked, ok := errors.AsType[*people.LockedError](err); ok {
		return &failure{status: http.StatusTooManyRequests, code: codeLocked, text: locked.Error(), after: max(locked.After, time.Second)}
	}
	if duplicate, ok := errors.AsType[*data.DuplicateError](err); ok {
		return badRequest(codeTaken, "%s (%v)", sentenceTaken, duplicate)
	}
	if taken, ok := errors.AsType[*data.TakenError](err); ok {
		if strings.Contains(taken.Column, ".") { // a dotted name is the internal index of third-party logins, which the client should not see
			return badRequest(codeTaken, "another user has this login")
		}
		code := map[string]int{"username": codeNameTaken, "email": codeEmailTaken, "mobilePhoneNumber": codePhoneTaken}[taken.Column]
		if code == 0 {
			return badRequest(codeTaken, "%s (%v)", sentenceTaken, taken)
		}
		return badRequest(code, "%v", taken)
	}
	for _, known := range causes() {
		if !errors.Is(err, known.err) {
			continue
		}
		f := &failure{status: known.status, code: known.code, text: known.err.Error()}
		if known.fullText {
			f.text = strings.TrimPrefix(strings.TrimPrefix(err.Error(), data.ErrInvalid.Error()+": "), people.ErrInvalid.Error()+": ")
		}
		if known.status == http.StatusServiceUnavailable {
			f.after = time.Second
		}
		return f
	}
	return nil
}
