import Basics
import KubeAPI

struct ConfigMapStrategy: TypedStrategy {
  typealias Object = ConfigMap

  func checkCreate(_ map: ConfigMap, _ validator: inout Validator) {
    validator.metadata(map.metadata, ConfigMap.kind)
    validator.configMapData(map)
  }

  func checkUpdate(_ map: ConfigMap, old: ConfigMap, _ validator: inout Validator) {
    validator.metadataUpdate(map.metadata, old.metadata)
    validator.configMapUpdate(map, old)
  }

  func cells(_ map: ConfigMap, age: String, now: Timestamp) -> [String] {
    [map.metadata.name, String(map.data.count + map.binaryData.count), age]
  }
}
