package leancloud

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"hash/crc64"
	"io"
	"os"
	"time"
)

// answersDir has the answer logs. No version of the import reads below earlierDir.
const answersDir = earlierDir + "answers/"

// answerLog is an append-only file with the server's latest answer to each question of a list, and
// its time. The list is rendered from it, so questions can be repeated singly and in any order
// while their source changes. Losing the log only costs requests.
type answerLog struct {
	dir     *folder
	name    string
	file    *os.File
	size    int64 // including pending
	pending bytes.Buffer
	failure error // of the disk; nothing is written after one

	finished   *names[*logged]
	unfinished map[string]*logged
}

// record is one line of the log: an answer, or some pages of one.
type record struct {
	Key       string            `json:"key"`
	Version   uint64            `json:"version,omitempty"`
	Asked     time.Time         `json:"asked"`
	Continues bool              `json:"continues,omitempty"` // the key's previous record
	Lines     []json.RawMessage `json:"lines,omitempty"`
	Next      *cursor           `json:"next,omitempty"`
	Requests  int64             `json:"requests,omitempty"`
	Unsure    bool              `json:"unsure,omitempty"`
	Refusal   *loggedRefusal    `json:"refusal,omitempty"`
}

type loggedRefusal struct {
	Text     string `json:"text"`
	Gone     bool   `json:"gone,omitempty"`
	Unserved bool   `json:"unserved,omitempty"`
	Local    bool   `json:"local,omitempty"` // of our own making, as for a dead file: it says nothing about other questions
}

// logged is the index entry of an answer.
type logged struct {
	version  uint64
	asked    time.Time // no later than its first request
	records  []span
	next     *cursor
	requests int64
	checksum uint64 // of its lines
	unsure   bool   // it may lack entries
	refusal  *loggedRefusal
}

type span struct{ offset, length int64 }

func checksum(sum uint64, texts ...json.RawMessage) uint64 {
	for _, text := range texts {
		sum = crc64.Update(sum, crc64.MakeTable(crc64.ECMA), text)
	}
	return sum
}

// openAnswers reads the log of a list, and cuts it off at the first damaged record.
func (d *folder) openAnswers(list string) (*answerLog, error) {
	l := &answerLog{dir: d, name: answersDir + list + ".log", finished: newNames[*logged](), unfinished: map[string]*logged{}}
	damaged := errors.New("damaged")
	err := d.lines(l.name, 0, func(next int64, line []byte) error {
		var r record
		if json.Unmarshal(line, &r) != nil || r.Continues && l.unfinished[r.Key] == nil {
			return damaged
		}
		l.index(&r, next-l.size)
		return nil
	})
	if err != nil && !errors.Is(err, damaged) {
		return nil, err
	}
	if l.file, err = create(d.at(l.name), os.O_APPEND); err != nil {
		return nil, err
	}
	if err := l.file.Truncate(l.size); err != nil {
		return nil, errors.Join(err, l.file.Close())
	}
	return l, nil
}

func (l *answerLog) index(r *record, length int64) {
	a := l.unfinished[r.Key]
	if !r.Continues {
		a = &logged{version: r.Version, asked: r.Asked}
	}
	a.records = append(a.records, span{l.size, length})
	a.next, a.unsure, a.refusal = r.Next, r.Unsure, r.Refusal
	a.requests, a.checksum = a.requests+r.Requests, checksum(a.checksum, r.Lines...)
	l.size += length
	if l.unfinished[r.Key] = a; r.Next == nil {
		delete(l.unfinished, r.Key)
		l.finished.set(r.Key, a)
	}
}

// get returns the latest whole answer to a question, or nil.
func (l *answerLog) get(key string) *logged {
	a, _ := l.finished.get(key)
	return a
}

// add appends a record. It is durable after flush.
func (l *answerLog) add(r *record) {
	before := l.pending.Len()
	e := json.NewEncoder(&l.pending)
	e.SetEscapeHTML(false)
	l.failure = errors.Join(l.failure, e.Encode(r))
	l.index(r, int64(l.pending.Len()-before))
}

func (l *answerLog) flush() error {
	if l.failure == nil && l.pending.Len() > 0 {
		l.failure = l.dir.append(l.file, l.name, l.pending.Bytes())
	}
	l.pending.Reset()
	return l.failure
}

// read visits the lines of an answer, about a page at a time.
func (l *answerLog) read(a *logged, visit func([]json.RawMessage) error) error {
	for _, s := range a.records {
		var r record
		if err := json.NewDecoder(io.NewSectionReader(l.file, s.offset, s.length)).Decode(&r); err != nil {
			return err
		}
		if err := visit(r.Lines); err != nil {
			return err
		}
	}
	return nil
}

// compact drops superseded answers and those to former questions, once they are half of the
// log. Nothing can be added afterwards.
func (l *answerLog) compact(all questions) error {
	var live []span
	err := all(func(q question) error {
		for _, a := range []*logged{l.get(q.key), l.unfinished[q.key]} {
			if a != nil {
				live = append(live, a.records...)
			}
		}
		return nil
	})
	var size int64
	for _, s := range live {
		size += s.length
	}
	if err != nil || 2*size >= l.size {
		return err
	}
	return l.dir.replace(l.name, func(w io.Writer) error {
		out := bufio.NewWriter(w)
		for _, s := range live {
			if _, err := io.CopyN(out, io.NewSectionReader(l.file, s.offset, s.length), s.length); err != nil {
				return err
			}
		}
		return out.Flush()
	})
}
