package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptrace"
	"os"
	"os/signal"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

// clients is the maximum number of concurrent requests.
const clients = 64

// userHeader is the request header that carries the user ID.
const userHeader = "X-User-Id"

// firstUser is so large that a 64-bit float cannot distinguish it from the following IDs.
const firstUser = 861380013800000000

// tally counts requests by response. With counts requests that had the header, and Without counts the others.
type tally struct {
	With    map[string]int
	Without map[string]int
	// Moved counts how often a user changed version, by previous and new version
	Moved map[string]int
	// Failed counts failures by second and error
	Failed map[string]int
	// Mixed counts the responses that contain several versions, by second and response
	Mixed map[string]int
	left  int
	open  int
	done  chan struct{}
}

func newTally(requests int) *tally {
	return &tally{
		With: map[string]int{}, Without: map[string]int{}, Moved: map[string]int{}, Failed: map[string]int{},
		Mixed: map[string]int{}, left: requests, done: make(chan struct{}),
	}
}

// loader sends the requests. A request counts in every tally that was not full when the request started.
type loader struct {
	client  *http.Client
	url     string
	header  string
	idsIn   string
	app     string
	mu      sync.Mutex
	tallies map[*tally]bool
	// users holds the version that last served each user
	users []string
	// resend allows a request to be sent again if the gateway has closed its keep-alive connection. resent counts these
	resend bool
	resent atomic.Int64
	// lane specifies that the requests pass through several apps, which must all have the same version
	lane bool
}

func load(args []string) error {
	flags := flag.NewFlagSet("load", flag.ExitOnError)
	url := flags.String("url", "", "URL to send requests to")
	rate := flags.Int("rate", 1000, "requests per second")
	most := flags.Int("most", 1_000_000, "maximum number of requests")
	header := flags.String("header", "", "header to add to every second request, such as 'X-Canary: yes'")
	users := flags.Int("users", 0, "number of user IDs to cycle through")
	idsIn := flags.String("ids-in", "header", "location of the user ID in a request: header or json")
	app := flags.String("app", "", "if set, a response from an image with another name counts as a failure")
	control := flags.String("control", "127.0.0.1:8001", "where 'measure' asks")
	resend := flags.Bool("resend", false, "send a request again if the gateway closes a keep-alive connection without a response")
	lane := flags.Bool("lane", false, "fail if the apps that serve one request have different versions")
	_ = flags.Parse(args)
	all := newTally(*most)
	l := &loader{
		client: &http.Client{
			Timeout:   10 * time.Second,
			Transport: &http.Transport{MaxIdleConnsPerHost: clients},
			// Do not follow redirects, because they do not come from a pod
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
		url: *url, header: *header, idsIn: *idsIn, app: *app, resend: *resend, lane: *lane,
		tallies: map[*tally]bool{all: true}, users: make([]string, *users),
	}
	failed := make(chan error, 1)
	go func() { failed <- http.ListenAndServe(*control, l) }()
	told := make(chan os.Signal, 1)
	signal.Notify(told, syscall.SIGTERM)
	due := make(chan int, clients)
	var senders sync.WaitGroup
	for range clients {
		senders.Go(func() {
			for number := range due {
				l.send(number)
			}
		})
	}
	// Ten bursts per second are smooth enough and cheap
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	sent := 0
	for sent < *most {
		select {
		case <-told:
			*most = sent
		case err := <-failed:
			return err
		case <-tick.C:
			for i := 0; i < *rate/10 && sent < *most; i++ {
				due <- sent
				sent++
			}
		}
	}
	close(due)
	senders.Wait()
	if l.lane {
		fmt.Printf("%d requests in total, %d failed, %d mixed versions\n", sent, sum(all.Failed), sum(all.Mixed))
		return errors.Join(all.failure(), listed("mixed versions", all.Mixed))
	}
	fmt.Printf("%d requests in total, %d failed\n", sent, sum(all.Failed))
	if resent := l.resent.Load(); resent > 0 {
		fmt.Printf("%d times a request was sent again, because the gateway had closed a keep-alive connection\n", resent)
	}
	for versions, times := range all.Moved {
		fmt.Printf("%d times a user switched from %s\n", times, versions)
	}
	if len(all.Moved) > 1 {
		return fmt.Errorf("users switched back and forth between versions: %v", all.Moved)
	}
	return all.failure()
}

// failure returns an error that lists the failed requests and their times.
func (t *tally) failure() error {
	return listed("failed", t.Failed)
}

// listed returns an error that lists the requests with a problem, or nil if there are none.
func listed(problem string, requests map[string]int) error {
	if len(requests) == 0 {
		return nil
	}
	var lines []string
	for what, times := range requests {
		lines = append(lines, fmt.Sprintf("%s (%d times)", what, times))
	}
	slices.Sort(lines)
	return fmt.Errorf("%d requests %s:\n  %s", sum(requests), problem, strings.Join(lines, "\n  "))
}

func sum(counts map[string]int) int {
	total := 0
	for _, each := range counts {
		total += each
	}
	return total
}

func (l *loader) send(number int) {
	counting := l.begin()
	with := l.header != "" && number%2 == 1
	if l.lane {
		// A gateway that picks backends in turn could otherwise send all requests with the header to one version
		with = l.header != "" && rand.IntN(2) == 1
	}
	user, body := -1, strconv.Itoa(number)
	if len(l.users) > 0 {
		user = number % len(l.users)
	}
	id := strconv.Itoa(firstUser + user)
	if l.idsIn == "json" {
		body = `{"order": {"uid": 7}, "uid": ` + id + `}`
	}
	// Use POST, which neither Go's client nor a gateway retries, so that every failure is visible
	request, err := http.NewRequest(http.MethodPost, l.url, strings.NewReader(body))
	if err != nil {
		panic(err)
	}
	if with {
		name, value, _ := strings.Cut(l.header, ":")
		request.Header.Set(name, strings.TrimSpace(value))
	}
	if user >= 0 && l.idsIn == "header" {
		request.Header.Set(userHeader, id)
	}
	if l.lane && number%slowEvery == 0 {
		request.Header.Set(slowHeader, "yes")
	}
	if l.resend {
		request = l.resendable(request)
	}
	answer, err := l.client.Do(request)
	failure, text := "", ""
	if err != nil {
		failure = err.Error()
	} else {
		body, err := io.ReadAll(answer.Body)
		_ = answer.Body.Close()
		text = string(body)
		if err != nil {
			failure = err.Error()
		} else if answer.StatusCode != http.StatusOK {
			failure = fmt.Sprintf("%s %.80q", answer.Status, text)
		} else if l.app != "" && !strings.HasPrefix(text, l.app+":") {
			failure = fmt.Sprintf("served by %.80q instead of %s", text, l.app)
		}
	}
	l.end(counting, with, user, text, failure)
}

// resendable makes Go's client treat a request as a browser does: it sends the request again only if a reused connection
// is closed before the first byte of the response. nginx closes all idle connections whenever it reloads.
func (l *loader) resendable(request *http.Request) *http.Request {
	// An empty value marks the request as idempotent, but is not sent
	request.Header["Idempotency-Key"] = nil
	attempts := 0
	return request.WithContext(httptrace.WithClientTrace(request.Context(), &httptrace.ClientTrace{
		GetConn: func(string) {
			if attempts++; attempts > 1 {
				l.resent.Add(1)
			}
		},
	}))
}

func (l *loader) begin() []*tally {
	l.mu.Lock()
	defer l.mu.Unlock()
	var counting []*tally
	for each := range l.tallies {
		if each.left > 0 {
			each.left--
			each.open++
			counting = append(counting, each)
		}
	}
	return counting
}

func (l *loader) end(counting []*tally, with bool, user int, image, failure string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	moved := ""
	if user >= 0 && failure == "" {
		if last := l.users[user]; last != "" && last != image {
			moved = last + " to " + image
		}
		l.users[user] = image
	}
	for _, each := range counting {
		switch {
		case failure != "":
			each.Failed[time.Now().Format(time.TimeOnly)+" "+failure]++
		case with:
			each.With[image]++
		default:
			each.Without[image]++
		}
		if l.lane && failure == "" && isMixed(image) {
			each.Mixed[fmt.Sprintf("%s %s, forged header: %t", time.Now().Format(time.TimeOnly), image, with)]++
		}
		if moved != "" {
			each.Moved[moved]++
		}
		each.open--
		if each.left == 0 && each.open == 0 {
			close(each.done)
			delete(l.tallies, each)
		}
	}
}

// ServeHTTP counts the next requests, and responds when all of them have completed.
func (l *loader) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	requests, err := strconv.Atoi(r.URL.Query().Get("requests"))
	if err != nil || requests < 1 {
		http.Error(w, "expected a number of requests", http.StatusBadRequest)
		return
	}
	next := newTally(requests)
	l.mu.Lock()
	l.tallies[next] = true
	l.mu.Unlock()
	select {
	case <-next.done:
		_ = json.NewEncoder(w).Encode(next)
	case <-r.Context().Done():
	}
}
