"""An operator that keeps a ConfigMap for each Greeting. Needs kopf and kubernetes from PyPI."""
import kopf
import kubernetes


@kopf.on.create("greetings", backoff=1)
@kopf.on.update("greetings", backoff=1)
def reconcile(name, namespace, spec, patch, **_):
    config_map = {"metadata": {"name": name}, "data": {"text": f"Hello, {spec['to']}"}}
    kopf.adopt(config_map)
    api = kubernetes.client.CoreV1Api()
    try:
        api.create_namespaced_config_map(namespace, config_map)
    except kubernetes.client.ApiException as error:
        if error.status != 409:
            raise
        api.patch_namespaced_config_map(name, namespace, config_map)
    patch.status["greeted"] = spec["to"]
