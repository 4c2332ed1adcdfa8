package main

import (
	"fmt"
	"io"
	"math"
	"net/http"
	"strings"
	"time"
)

// laneHeader is the header that the apps of a traffic lane must forward.
const laneHeader = "X-Grey-Lane"

// One request in slowEvery has slowHeader, and waits for slowness in the first app before it calls the next app. These
// requests are in flight while the routes change.
const (
	slowEvery  = 200
	slowHeader = "X-Slow"
	slowness   = 5 * time.Second
)

// forgedTolerance is the allowed deviation for the requests with a forged header, in percentage points. These requests
// are a random sample, so their share varies more than that of all requests.
const forgedTolerance = 5

var appClient = &http.Client{Timeout: 10 * time.Second, Transport: &http.Transport{MaxIdleConnsPerHost: clients}}

// call sends a request to the next app on behalf of an incoming request, and returns the response. It forwards the lane
// header, unless the incoming request has the query parameter forward=no.
func call(url string, incoming *http.Request) (string, error) {
	if incoming.Header.Get(slowHeader) != "" {
		time.Sleep(slowness)
	}
	request, err := http.NewRequestWithContext(incoming.Context(), http.MethodPost, url, strings.NewReader("{}"))
	if err != nil {
		return "", err
	}
	if lane := incoming.Header.Get(laneHeader); lane != "" && incoming.URL.Query().Get("forward") != "no" {
		request.Header.Set(laneHeader, lane)
	}
	response, err := appClient.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s %s", response.Status, body)
	}
	return string(body), err
}

// isMixed reports whether a response, such as "web:2 orders:1 stock:1", contains different tags.
func isMixed(images string) bool {
	tags := map[string]bool{}
	for image := range strings.FieldsSeq(images) {
		_, tag, _ := strings.Cut(image, ":")
		tags[tag] = true
	}
	return len(tags) > 1
}

// measureForged checks the new version's share of all requests, and of the requests with a forged header.
func measureForged(seen tally, images string, want float64) error {
	requests := sum(seen.With) + sum(seen.Without)
	share := 100 * float64(seen.With[images]+seen.Without[images]) / float64(requests)
	forged := percent(seen.With, images)
	fmt.Printf("expected %.1f %%, measured %.2f %% of %d requests; with a forged header: %.2f %% of %d\n",
		want, share, requests, forged, sum(seen.With))
	if !(math.Abs(share-want) <= tolerance && math.Abs(forged-want) <= forgedTolerance) {
		return fmt.Errorf("the share differs from the target: %v without the header, %v with it", seen.Without, seen.With)
	}
	return seen.failure()
}
