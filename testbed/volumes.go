package main

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"
)

// provisionRetry is the interval at which claims that are still unbound are examined again.
const provisionRetry = 10 * time.Second

// provisionVolumes creates a PersistentVolume for each unbound claim, whatever its storage class. Without a volume, the
// scheduler would never place the pods of a StatefulSet. The real controller manager does the binding.
func provisionVolumes(ctx context.Context, client kubernetes.Interface) error {
	volumes := client.CoreV1().PersistentVolumes()
	provision := func(object any) {
		claim := object.(*corev1.PersistentVolumeClaim)
		if claim.Spec.VolumeName != "" || claim.DeletionTimestamp != nil {
			return
		}
		if _, err := volumes.Create(ctx, volumeFor(claim), metav1.CreateOptions{}); !apierrors.IsAlreadyExists(err) {
			complain(err)
		}
	}
	remove := func(object any) {
		claim, known := object.(*corev1.PersistentVolumeClaim)
		if !known {
			return
		}
		if err := volumes.Delete(ctx, volumeName(claim), metav1.DeleteOptions{}); !apierrors.IsNotFound(err) {
			complain(err)
		}
	}
	factory := informers.NewSharedInformerFactory(client, provisionRetry)
	_, err := factory.Core().V1().PersistentVolumeClaims().Informer().AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    provision,
		UpdateFunc: func(_, now any) { provision(now) },
		DeleteFunc: remove,
	})
	factory.Start(ctx.Done())
	return err
}

func volumeName(claim *corev1.PersistentVolumeClaim) string {
	return "pvc-" + string(claim.UID)
}

// volumeFor returns a volume that is reserved for the claim. The volume has no storage, because no pod mounts it.
func volumeFor(claim *corev1.PersistentVolumeClaim) *corev1.PersistentVolume {
	class := ""
	if claim.Spec.StorageClassName != nil {
		class = *claim.Spec.StorageClassName
	}
	return &corev1.PersistentVolume{
		ObjectMeta: metav1.ObjectMeta{Name: volumeName(claim)},
		Spec: corev1.PersistentVolumeSpec{
			Capacity:         corev1.ResourceList{corev1.ResourceStorage: *claim.Spec.Resources.Requests.Storage()},
			AccessModes:      claim.Spec.AccessModes,
			VolumeMode:       claim.Spec.VolumeMode,
			StorageClassName: class,
			ClaimRef:         &corev1.ObjectReference{Namespace: claim.Namespace, Name: claim.Name, UID: claim.UID},
			PersistentVolumeSource: corev1.PersistentVolumeSource{
				HostPath: &corev1.HostPathVolumeSource{Path: "/testbed/" + volumeName(claim)},
			},
		},
	}
}
