package leancloud

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/truncate"
)

// refusal is why a question has no answer. All other errors are of this machine.
type refusal struct {
	path   string
	status int           // of HTTP; 0: no answer came; 200: it was not the API's; or incomplete
	code   int           // of the API; 0: none
	text   string        // what the server says, or how its answer begins
	after  time.Duration // when to ask again, if the server has said so

	download bool // the answer is from a file host, not from the API
}

// Codes of the API that decide what is done.
const (
	codeNoObject      = 101  // no such object, or no such class
	codeNoSession     = 113  // the server gives this to users alone
	codeServiceOff    = 119  // a switch in the console forbids it
	codeTimeout       = 124  // the query took too long
	codeQuota         = 140  // the app's daily quota is used up; the HTTP status is not documented
	codeArchived      = 504  // the app was unused for 30 days
	codeMessagingOff  = 4100 // instant messaging is switched off
	codeConvQuota     = 4318 // codeQuota, from the messaging API
	codeNoConv        = 4303 // no such conversation
	codeNoTarget      = 4401 // the same, of messages
	codeRolesOff      = 4325 // the app has not switched on roles
	codeBlacklistsOff = 4544 // nor blacklists
)

// Statuses of refusals whose text says all.
const (
	incomplete = -1 // something is missing, and asking again does not help
	paused     = -2 // the request was not sent, because of the daily quota
)

// Where things are in LeanCloud's console, in both of its languages.
const (
	aclSwitch     = `Data Storage > Settings > "Include ACL with objects being queried" (数据存储 > 服务设置 > 查询设置 > 查询时返回值包括 ACL)`
	serviceSwitch = "Settings > Security > Service switches (设置 > 安全中心 > 服务开关)"
	consoleExport = "Data Storage > Import/Export (数据存储 > 导入导出)"
)

const mostError = 4 << 10 // bytes of an error that comes with a status of success

// isError recognizes an error of the API by its body alone.
func isError(body []byte) bool {
	var said struct {
		Code int `json:"code"`
	}
	return len(body) <= mostError && json.Unmarshal(body, &said) == nil && said.Code != 0
}

const mostShown = 160 // bytes of an answer in an error

// refused reads an answer that is no success.
func refused(path string, answer *http.Response, body []byte) *refusal {
	r := &refusal{path: path, status: answer.StatusCode, after: retryAfter(answer.Header)}
	var said struct {
		Code  int    `json:"code"`
		Error string `json:"error"`
	}
	if json.Unmarshal(body, &said) == nil && (said.Code != 0 || said.Error != "") {
		r.code, r.text = said.Code, beginning([]byte(said.Error))
		if r.code == codeNoSession {
			r.text = "only signed-in users may request it"
		}
		return r
	}
	r.text = beginning(htmlTag.ReplaceAll(body[:min(len(body), mostError)], []byte(" ")))
	return r
}

var htmlTag = regexp.MustCompile(`(?s)<style.*?</style>|<[^>]*>`)

// beginning is how a text that nobody has foreseen begins, on one line.
func beginning(body []byte) string {
	words := strings.Fields(truncate.UTF8(string(body), 4*mostShown))
	return truncate.UTF8(strings.Join(words, " "), mostShown)
}

// Error says what happened, and what to do about it.
func (r *refusal) Error() string {
	switch {
	case r.status < 0:
		return r.text
	case r.overQuota():
		return quotaExceeded
	case r.status == 0:
		return fmt.Sprintf("%s has no answer: %s", r.path, r.text)
	case r.status == http.StatusOK && r.code == 0:
		return fmt.Sprintf("%s is answered with something that is not the API's: %q. Is --server the address of the API?", r.path, r.text)
	}
	text := fmt.Sprintf("%s is answered with %d", r.path, r.status)
	if r.code != 0 && r.code != r.status {
		text += fmt.Sprintf(", code %d", r.code)
	}
	if r.text != "" {
		text += ": " + strings.TrimRight(r.text, ".")
	}
	if advice := r.advice(); advice != "" {
		text += ". " + advice
	}
	return text
}

// advice is the next step, if one is known.
func (r *refusal) advice() string {
	switch {
	case r.download:
		return ""
	case r.archived():
		return "Restore the app in LeanCloud's console, in the list of all apps (查看所有应用), and run the command again"
	case r.switchedOff():
		return "Switch the service on in LeanCloud's console: " + serviceSwitch
	case r.status == http.StatusUnauthorized:
		return "Check --app and the master key: LeanCloud's console shows them under Settings, App keys"
	case r.status == http.StatusForbidden && !r.unserved():
		return "This needs the app's master key. In LeanCloud's console, check the permissions of the class, and " + serviceSwitch
	case r.status >= 300 && r.status < 400:
		return "Give --server the address that it leads to; the master key is not sent along"
	case r.status == http.StatusTooManyRequests:
		return "The app has too many requests at once: run the same command again later, with a smaller --parallel"
	}
	return ""
}

// again tells whether the same question may be answered later.
func (r *refusal) again() bool {
	if r.archived() || r.switchedOff() || r.gone() || r.unserved() {
		return false
	}
	return r.overQuota() || r.status == 0 || r.status == http.StatusOK || r.status == http.StatusTooManyRequests ||
		r.status == http.StatusRequestTimeout || r.status >= 500 || r.code == codeTimeout
}

// overQuota tells that the request has to wait for the next day.
func (r *refusal) overQuota() bool {
	return r.status == paused || r.code == codeQuota || r.code == codeConvQuota
}

// archived also looks at the text, because a gateway's timeout has the same number.
func (r *refusal) archived() bool {
	return r.code == codeArchived && (r.status != http.StatusGatewayTimeout || strings.Contains(r.text, "archived"))
}

func (r *refusal) switchedOff() bool { return r.code == codeServiceOff || r.code == codeMessagingOff }

// gone tells that what was asked about is not there (any more).
func (r *refusal) gone() bool {
	return r.code == codeNoObject || r.code == codeNoConv || r.code == codeNoTarget
}

// unserved tells that the server does not know the call, or the app has never switched on
// what it is about.
func (r *refusal) unserved() bool {
	if r.overQuota() || r.archived() || r.switchedOff() {
		return false
	}
	return r.status == http.StatusNotFound && !r.gone() || r.status == http.StatusMethodNotAllowed ||
		r.status == http.StatusNotImplemented || r.code == codeNoSession || r.code == codeRolesOff || r.code == codeBlacklistsOff
}

// refusalOf returns the refusal in an error, or nil.
func refusalOf(err error) *refusal {
	r, _ := errors.AsType[*refusal](err)
	return r
}

// serverFault tells that the server has answered, and has failed at this very request.
func (r *refusal) serverFault() bool {
	return !r.overQuota() && (r.status == http.StatusInternalServerError || r.code == codeTimeout)
}
