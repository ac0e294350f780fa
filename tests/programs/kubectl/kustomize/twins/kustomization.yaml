resources: [one, two]
namespace: both
