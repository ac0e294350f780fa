{
  const hasCopy = async (site) => caches.has(`k8slab-offline ${site}`);
  if (navigator.serviceWorker) {
    // JupyterLite unregisters all workers when its version changes, and cannot register one again while offline.
    const { unregister } = ServiceWorkerRegistration.prototype;
    ServiceWorkerRegistration.prototype.unregister = async function () {
      return !(await hasCopy(this.scope).catch(() => false)) && unregister.call(this);
    };
    hasCopy(new URL("..", location.href))
      .then((found) => found && import("../static/offline/update.js?v=@version@"))
      .catch(console.warn);
  }
}
