package leanrest

import (
	"errors"
	"net/http"
	"sync"
	"time"

	"github.com/quorate/quorate/node/budget"
	"github.com/quorate/quorate/node/lean/leandoc"
	"github.com/quorate/quorate/node/lean/where"
)

// What a request costs before and after its handler, in the units of package budget. The node
// charges its queries and commands.
const (
	requestWork    = int64(50 * time.Microsecond)
	uploadWork     = int64(10 * time.Millisecond) // to store a file on several disks
	inputByteWork  = 100                          // a body or URL is validated, and decoded several times
	answerByteWork = 70                           // an answer within a batch is encoded, copied and sent
	// whereParses is how often the node that is asked parses a where, at most.
	whereParses = 3

	// maxNesting is how deep lists and objects may be in a body: room for the deepest value within
	// an operation within a batch. Each level of a Batch operation decodes all the levels below it.
	maxNesting = 100

	// atOnce is how many of the objects that one request names are handled at the same time.
	atOnce = 16
)

// Credits let the work of a request grow with what the client has uploaded. A credit that its part
// of the request leaves unused expires.
const (
	objectCredit       = int64(1500 * time.Microsecond) // to read, save or remove an object in a batch
	systemObjectCredit = int64(5 * time.Millisecond)    // the same for a user, role, installation or file
	bodyByteCredit     = 500                            // for each byte that is saved of it
	idByteCredit       = int64(24 * time.Microsecond)   // for each byte of an id that is removed, up to idBytes
	idBytes            = 24
	whereByteCredit    = 1500 // for each byte of a query beyond where.MaxBytes: each shard parses it

	// Each object or id adds objectTime to the time limit, up to maxRequestTime.
	objectTime, maxRequestTime = 50 * time.Millisecond, 5 * time.Minute
)

// timeFor returns the time limit of a request about n objects.
func timeFor(n int) time.Duration {
	return min(requestTimeout+time.Duration(n)*objectTime, maxRequestTime)
}

// handleWithin charges the input of a request and runs its handler. A large request first waits for
// memory, and its time starts when its body has arrived.
func handleWithin(q *request) (any, error) {
	queried, err := queryBytes(q)
	if err != nil {
		return nil, err
	}
	b := budget.Of(q.ctx())
	b.Grant(whereByteCredit * int64(max(queried-where.MaxBytes, 0)))
	chargeInput(q)
	if len(q.body) > maxBody || queried > where.MaxBytes {
		defer q.allowTime(requestTimeout)()
		if !isBatch(q.http.URL.Path) { // its requests wait one by one
			const partBytes, queryCopies = 16, 8 // as the pool counts decoded values
			b.Hold(partBytes*leandoc.Parts(q.body) + queryCopies*int64(queried))
			if err := b.Admit(q.ctx()); err != nil {
				return nil, err
			}
		}
	}
	answer, err := q.route.handle(q)
	if err != nil {
		return nil, err
	}
	return withFiles(q, answer), nil
}

// queryBytes returns the size of a request's query. It refuses parameters that are too large: in a
// body or a batch no URL bounds them.
func queryBytes(q *request) (queried int, err error) {
	others := 0
	for name, values := range q.query {
		for _, value := range values {
			if name == "where" || name == "cql" || name == "pvalues" {
				queried += len(value)
			} else {
				others += len(name) + len(value)
			}
		}
	}
	if queried > where.MaxQueryBytes || others > maxBody {
		return 0, wrong(codeQuery, "a query has at most %d bytes, and the other parameters %d together: split the request", where.MaxQueryBytes, maxBody)
	}
	return queried, nil
}

// chargeInput charges the request's own bytes. Those of a large batch are charged by its requests.
func chargeInput(q *request) {
	b := budget.Of(q.ctx())
	if q.route.need != needNothing { // else the app is not known
		b.Scale(q.settings.Limit.Work)
	}
	if q.route.raw {
		b.Charge(uploadWork)
	}
	size := len(q.body)
	if isBatch(q.http.URL.Path) {
		size = min(size, maxBody)
	}
	b.Charge(requestWork + inputByteWork*int64(size+len(q.http.URL.RawQuery)) + whereParses*where.ParseWork([]byte(q.parameter("where"))))
}

// overBudget is the answer to a request that its budget has refused; nil: the error is another one.
func overBudget(err error) *failure {
	for _, limit := range []error{budget.ErrWork, budget.ErrAnswer} {
		if errors.Is(err, limit) {
			return wrong(codeOther, "%v", limit)
		}
	}
	if errors.Is(err, budget.ErrBusy) {
		return &failure{status: http.StatusServiceUnavailable, code: codeInternal, text: budget.ErrBusy.Error(), after: time.Second}
	}
	return nil
}

// mayContinue returns why the next part of a request must not begin.
func mayContinue(q *request) error {
	if err := budget.Of(q.ctx()).Check(); err != nil {
		return err
	}
	if q.ctx().Err() != nil {
		return errTimeLimit
	}
	return nil
}

var errTimeLimit = errors.New("the request has reached its time limit")

// removeEach removes the objects that a request names, several at a time. It stops at the first
// group with an error, or when the budget is used, and then says how far it got.
func removeEach(q *request, ids []string, remove func(id string) error) error {
	defer q.allowTime(timeFor(len(ids)))()
	for done := 0; done < len(ids); done += atOnce {
		if err := mayContinue(q); err != nil {
			return wrong(codeOther, "only the first %d of %d ids were removed, send the others again: %v", done, len(ids), err)
		}
		some := ids[done:min(done+atOnce, len(ids))]
		errs := make([]error, len(some))
		var all sync.WaitGroup
		for i, id := range some {
			budget.Of(q.ctx()).Grant(idByteCredit * int64(min(len(id), idBytes)))
			all.Go(func() { errs[i] = remove(id) })
		}
		if all.Wait(); errors.Join(errs...) != nil {
			return firstFailure(errs)
		}
	}
	return nil
}

// sending is the connection of a request whose answer is complete. While the client reads it, the
// request holds no other memory and no turn.
type sending struct {
	http.ResponseWriter

	budget *budget.Budget
}

// Write implements http.ResponseWriter.
func (s sending) Write(answer []byte) (int, error) {
	s.budget.Keep(int64(len(answer)))
	return s.ResponseWriter.Write(answer)
}
