package main

import (
	"context"
	"errors"
	"flag"
	"io"
	"net"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"
)

// serve is the process of a pod. It listens on POD_IP and responds with IMAGE.
func serve(args []string) error {
	flags := flag.NewFlagSet("serve", flag.ExitOnError)
	port := flags.String("port", "8080", "port to listen on")
	linger := flags.Duration("linger", 5*time.Second, "time to keep serving after SIGTERM, like a preStop hook")
	next := flags.String("call", "", "URL of another app to call for each request. Its response is appended")
	_ = flags.Parse(args)
	server := &http.Server{
		Addr: net.JoinHostPort(os.Getenv("POD_IP"), *port),
		Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			_, _ = io.Copy(io.Discard, r.Body)
			images := os.Getenv("IMAGE")
			if *next != "" {
				others, err := call(*next, r)
				if err != nil {
					http.Error(w, images+": "+err.Error(), http.StatusBadGateway)
					return
				}
				images += " " + others
			}
			_, _ = io.WriteString(w, images)
		}),
	}
	told := make(chan os.Signal, 1)
	signal.Notify(told, syscall.SIGTERM)
	ended := make(chan error, 1)
	go func() {
		<-told
		time.Sleep(*linger)
		ended <- server.Shutdown(context.Background())
	}()
	if err := server.ListenAndServe(); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return <-ended
}
