package tunnel

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/quorate/quorate/transport"
	"github.com/quorate/quorate/wire/bin"
)

// The protocols of tunnels.
const (
	protocolNative = "native"
	protocolLean   = "leanmessage"
	protocolHTTP   = "http"
	// protocolResume is LeanMessage that begins with kindState. A node that cannot resume refuses it as unknown.
	protocolResume = "leanmessage-resume"
)

// maxRemoteBytes bounds a client's address, which ends up in logs and hooks.
const maxRemoteBytes = 128

// opening is the body with which a stream is opened.
type opening struct {
	Protocol    string `json:"protocol"`
	Remote      string `json:"remote"`
	Subprotocol string `json:"subprotocol,omitempty"` // of LeanMessage
	Origin      string `json:"origin,omitempty"`      // of LeanMessage
	Handover    bool   `json:"handover,omitempty"`    // of LeanMessage: the edge knows kindPause
	TLS         bool   `json:"tls,omitempty"`         // of HTTP
}

func decodeOpening(body []byte) (o opening, _ error) {
	if err := json.Unmarshal(body, &o); err != nil {
		return o, err
	}
	if !slices.Contains([]string{protocolNative, protocolLean, protocolResume, protocolHTTP}, o.Protocol) || len(o.Remote) > maxRemoteBytes {
		return o, fmt.Errorf("the protocol %.20q is not known, or the client's address is too long", o.Protocol)
	}
	return o, nil
}

// The first byte of a message. They are on the wire: add at the end, never renumber. Both sides ignore
// kinds that they do not know. After kindAccepted, the messages of an HTTP tunnel are plain bytes of HTTP/1.1.
const (
	// From the storage node.
	kindAccepted byte = 1 // the first message; a node that refuses closes the stream
	kindFrames   byte = 2 // | length | frame | length | frame | …
	kindRead     byte = 3 // read one frame of a client that has not signed in
	kindSignedIn byte = 4 // read all frames from now on
	kindClose    byte = 5 // | close code or WebSocket status | reason |
	kindSilence  byte = 6 // | milliseconds | for which a LeanMessage client may send nothing, not even a ping
	kindPing     byte = 7 // ping a LeanMessage client

	// From the edge.
	kindFrame     byte = 8  // | frame |
	kindEnded     byte = 9  // | close code, 1 | that says why the client can no longer be read
	kindPong      byte = 10 // the client has answered a ping
	kindMove      byte = 11 // ask the client to move to another edge
	kindAdvertise byte = 12 // send the client the list of edges

	// The steps of a handover, in order.
	kindPause   byte = 13 // to the edge: open a tunnel to another node
	kindNoNode  byte = 14 // from the edge: none accepts, and nothing changes
	kindPaused  byte = 15 // from the edge: one has accepted, and gets all later frames
	kindState   byte = 16 // | state | behind the last frames for the client; the edge passes it to the next node
	kindResumed byte = 17 // from the edge: the next node has sent kindSignedIn
)

// batchBytes is the size from which frames go into another message.
const batchBytes = 64 << 10

// sendFrames sends frames, which come in two parts, in as few messages as batchBytes allows.
func sendFrames(count int, frame func(i int) (head, body []byte), send func([]byte) error) error {
	message := []byte{kindFrames}
	for i := range count {
		head, body := frame(i)
		message = append(append(binary.AppendUvarint(message, uint64(len(head)+len(body))), head...), body...)
		if len(message) >= batchBytes || i == count-1 {
			if err := send(message); err != nil {
				return err
			}
			message = message[:1]
		}
	}
	return nil
}

// decodeFrames returns frames that share body.
func decodeFrames(body []byte) (frames [][]byte, _ error) {
	for len(body) > 0 {
		length, n := binary.Uvarint(body)
		if n <= 0 || length > uint64(len(body)-n) {
			return nil, errors.New("a tunneled frame is cut off")
		}
		frames, body = append(frames, body[n:n+int(length)]), body[n+int(length):]
	}
	return frames, nil
}

func encodeClose(code int, reason string) []byte {
	return append(bin.AppendUvarint([]byte{kindClose}, uint64(code)), reason...)
}

func decodeClose(body []byte) (code int, reason string) {
	r := bin.NewReader(body)
	return int(r.Uvarint()), string(r.Rest())
}

func encodeEnded(err error) []byte { return []byte{kindEnded, byte(transport.CodeFor(err))} }

// decodeEnded returns an error of the same class as the one that the edge has met.
func decodeEnded(body []byte) error {
	switch transport.CloseCode(bin.NewReader(body).Byte()) {
	case transport.CloseTooLarge:
		return transport.ErrFrameTooLarge
	case transport.CloseProtocol:
		return transport.ErrMalformed
	case transport.CloseTimeout:
		return os.ErrDeadlineExceeded
	default:
		return transport.ErrLost
	}
}
