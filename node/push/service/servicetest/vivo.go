package servicetest

import (
	"crypto/md5"
	"encoding/hex"
	"encoding/json"
	"maps"
	"net/http"
	"strconv"
	"sync"
	"time"
)

// Vivo stands for the service of this name. Tokens can be "1", which the service does not know,
// or have another status.
type Vivo struct {
	*Maker
	AppID             int
	AppKey, AppSecret string
	mu                sync.Mutex
	seen              map[string]bool           // ids of requests
	lists             map[string]map[string]any // messages for lists, by task
	MostLists         int                       // that a day has
	asked             int                       // for lists
}

// NewVivo serves both sending and logging in.
func NewVivo(n *Network, address string) *Vivo {
	v := &Vivo{
		AppID: 10004, AppKey: "25509283-3767-4b9e-83fe-b6e55ac6b123", AppSecret: "8d1f3a52-77c0-4b1e-9d53-6a2b1c0e4f99",
		MostLists: 1000, seen: map[string]bool{}, lists: map[string]map[string]any{},
	}
	v.Maker = newMaker(n, address, v.answer)
	return v
}

// Lists returns how many messages for lists were asked for.
func (v *Vivo) Lists() int {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.asked
}

// Credentials open this service.
func (v *Vivo) Credentials() json.RawMessage {
	return credentials(map[string]any{"app_id": v.AppID, "app_key": v.AppKey, "app_secret": v.AppSecret})
}

// Bases are where it is.
func (v *Vivo) Bases() map[string]string {
	return map[string]string{"vivo": v.URL}
}

func (v *Vivo) answer(m *Maker, r *http.Request, body []byte) Reply {
	message := object(body)
	if r.URL.Path == "/message/auth" {
		return v.enter(message)
	}
	if !m.knows(r.Header.Get("authToken")) {
		return vivoSays("10000", nil)
	}
	if code := v.checkRequest(message); code != "" {
		return vivoSays(code, nil)
	}
	if code := m.said(); code != "" {
		return vivoSays(code, nil)
	}
	switch r.URL.Path {
	case "/message/send":
		return v.send(r, message)
	case "/message/saveListPayload":
		return v.keep(message)
	case "/message/pushToList":
		return v.sendList(r, message)
	}
	return Reply{Status: http.StatusNotFound}
}

func vivoSays(code string, more map[string]any) Reply {
	number, _ := strconv.Atoi(code) // tests write numbers
	says := map[string]any{"result": number, "desc": "code " + code}
	maps.Copy(says, more)
	return Reply{Status: http.StatusOK, Body: says}
}

func (v *Vivo) enter(login map[string]any) Reply {
	millis := int64(numberAt(login, "timestamp"))
	sum := md5.Sum([]byte(strconv.Itoa(v.AppID) + v.AppKey + strconv.FormatInt(millis, 10) + v.AppSecret))
	switch {
	case numberAt(login, "appId") != float64(v.AppID), textAt(login, "appKey") != v.AppKey:
		return vivoSays("10200", nil)
	case textAt(login, "sign") != hex.EncodeToString(sum[:]):
		return vivoSays("10205", nil)
	case !near(millis, 10):
		return vivoSays("10207", nil)
	}
	return vivoSays("0", map[string]any{"authToken": v.login(24 * time.Hour)})
}

// checkRequest wants the right app, and an id that no request had before.
func (v *Vivo) checkRequest(message map[string]any) string {
	v.mu.Lock()
	defer v.mu.Unlock()
	id := textAt(message, "requestId")
	switch {
	case numberAt(message, "appId") != float64(v.AppID):
		return "10094"
	case id == "", len(id) > 64, v.seen[id]:
		return "10051"
	}
	v.seen[id] = true
	delete(message, "requestId")
	return ""
}

func vivoCheck(message map[string]any) string {
	classification := 1.0
	if oneOf(textAt(message, "category"), "NEWS", "CONTENT", "MARKETING", "SOCIAL") {
		classification = 0
	}
	ttl, data := numberAt(message, "timeToLive"), 0
	keys, _ := at(message, "clientCustomMap").(map[string]any)
	for name, value := range keys {
		text, isText := value.(string)
		if !isText {
			return "10065"
		}
		data += len([]rune(name + text))
	}
	switch {
	case textAt(message, "title") == "":
		return "10055"
	case wide(textAt(message, "title")) > 40:
		return "10056"
	case textAt(message, "content") == "", wide(textAt(message, "content")) > 100:
		return "10058"
	case ttl < 60, ttl > 7*24*3600, len(keys) > 10, data > 1024, numberAt(message, "skipType") < 1, numberAt(message, "notifyType") < 1:
		return "10060"
	case textAt(message, "category") == "":
		return "10096"
	case numberAt(message, "classification") != classification:
		return "10097"
	}
	return ""
}

func (v *Vivo) send(r *http.Request, message map[string]any) Reply {
	token := textAt(message, "regId")
	delete(message, "regId")
	if code := vivoCheck(message); code != "" {
		return vivoSays(code, nil)
	}
	for status := range v.deliver(r, []string{token}, message) {
		if status == "1" {
			return vivoSays("10302", nil)
		}
		return vivoSays("10311", nil)
	}
	return vivoSays("0", map[string]any{"taskId": "1"})
}

func (v *Vivo) keep(message map[string]any) Reply {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.asked++
	if len(v.lists) >= v.MostLists {
		return vivoSays("10252", nil)
	}
	if code := vivoCheck(message); code != "" {
		return vivoSays(code, nil)
	}
	task := strconv.Itoa(len(v.lists) + 1)
	v.lists[task] = message
	return vivoSays("0", map[string]any{"taskId": task})
}

func (v *Vivo) sendList(r *http.Request, list map[string]any) Reply {
	v.mu.Lock()
	message := v.lists[textAt(list, "taskId")]
	v.mu.Unlock()
	tokens := tokensAt(list, "regIds")
	if message == nil || len(tokens) < 2 || len(tokens) > 1000 {
		return vivoSays("10353", nil)
	}
	var invalid []map[string]any
	for status, these := range v.deliver(r, tokens, message) {
		number, _ := strconv.Atoi(status)
		for _, token := range these {
			invalid = append(invalid, map[string]any{"status": number, "userid": token})
		}
	}
	return vivoSays("0", map[string]any{"invalidUsers": invalid})
}
