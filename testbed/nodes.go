package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/signal"
	"path/filepath"
	"strconv"
	"syscall"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/util/retry"
)

// leaseRenewal is the interval at which a kubelet renews its node's Lease.
const leaseRenewal = 10 * time.Second

// asProcesses is the flag that makes nodes run pods as local processes.
const asProcesses = "--processes"

// runNodes runs the kubelets of all nodes in one process. The arguments are a kubeconfig, the number of nodes, and
// optionally asProcesses. All state is in the cluster, so the process can be restarted. Pod processes exit with it.
func runNodes(args []string) error {
	real := len(args) == 3 && args[2] == asProcesses
	if len(args) != 2 && !real {
		return fmt.Errorf("nodes: expected a kubeconfig and a node count, got %v", args)
	}
	config, err := clientcmd.BuildConfigFromFlags("", args[0])
	if err != nil {
		return err
	}
	config.QPS, config.Burst = 200, 400
	count, err := strconv.Atoi(args[1])
	if err != nil {
		return err
	}
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		return err
	}
	listener, err := listen(cluster{dir: filepath.Dir(args[0])})
	if err != nil {
		return err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	for i := 1; i <= count; i++ {
		if err := register(ctx, client, i, listener); err != nil {
			return err
		}
		name := nodeName(i)
		go wait.UntilWithContext(ctx, func(ctx context.Context) { renew(ctx, client, name) }, leaseRenewal)
	}
	if err := provisionVolumes(ctx, client); err != nil {
		return err
	}
	return runPods(ctx, client, listener, real)
}

func nodeName(i int) string {
	return "node-" + strconv.Itoa(i)
}

// register creates a Ready node. If the node already exists, only its kubelet endpoint is updated.
func register(ctx context.Context, client kubernetes.Interface, i int, listener net.Listener) error {
	addresses, endpoints := endpoint(listener)
	capacity := corev1.ResourceList{
		corev1.ResourceCPU:    resource.MustParse("32"),
		corev1.ResourceMemory: resource.MustParse("128Gi"),
		corev1.ResourcePods:   resource.MustParse("250"),
	}
	node := &corev1.Node{
		ObjectMeta: metav1.ObjectMeta{
			Name: nodeName(i),
			Labels: map[string]string{
				corev1.LabelHostname:     nodeName(i),
				corev1.LabelTopologyZone: "rack-" + strconv.Itoa(i%2+1),
				corev1.LabelOSStable:     "linux",
				corev1.LabelArchStable:   "amd64",
			},
		},
		Status: corev1.NodeStatus{
			Capacity:        capacity,
			Allocatable:     capacity,
			Addresses:       addresses,
			DaemonEndpoints: endpoints,
			Conditions: []corev1.NodeCondition{{
				Type:               corev1.NodeReady,
				Status:             corev1.ConditionTrue,
				Reason:             "KubeletReady",
				LastHeartbeatTime:  metav1.Now(),
				LastTransitionTime: metav1.Now(),
			}},
		},
	}
	_, err := client.CoreV1().Nodes().Create(ctx, node, metav1.CreateOptions{})
	if !apierrors.IsAlreadyExists(err) {
		return err
	}
	return retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		there, err := client.CoreV1().Nodes().Get(ctx, node.Name, metav1.GetOptions{})
		if err != nil {
			return err
		}
		there.Status.Addresses, there.Status.DaemonEndpoints = addresses, endpoints
		_, err = client.CoreV1().Nodes().UpdateStatus(ctx, there, metav1.UpdateOptions{})
		return err
	})
}

// renew renews the node's Lease, which the node lifecycle controller uses as a heartbeat.
func renew(ctx context.Context, client kubernetes.Interface, name string) {
	leases := client.CoordinationV1().Leases(corev1.NamespaceNodeLease)
	holder, seconds, now := name, int32(40), metav1.NowMicro()
	lease, err := leases.Get(ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		lease = &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Name: name}}
	} else if err != nil {
		complain(err)
		return
	}
	lease.Spec = coordinationv1.LeaseSpec{HolderIdentity: &holder, LeaseDurationSeconds: &seconds, RenewTime: &now}
	if lease.UID == "" {
		_, err = leases.Create(ctx, lease, metav1.CreateOptions{})
	} else {
		_, err = leases.Update(ctx, lease, metav1.UpdateOptions{})
	}
	complain(err)
}

// complain logs an error of an operation that will be retried.
func complain(err error) {
	if err != nil && !errors.Is(err, context.Canceled) {
		fmt.Fprintln(os.Stderr, time.Now().Format(time.RFC3339), err)
	}
}
