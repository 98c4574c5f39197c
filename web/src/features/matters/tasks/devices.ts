interface Device { code: string, name: string, officers?: number }

/** Pairs of patterns: a topic in the task's text, and the words in the names of the devices suited to that topic. */
const topicDevices: [RegExp, RegExp][] = [
  [/废水|污水|水质|水环境|水线索|河|氨氮|化学需氧量|总磷/, /水质|水样|流量|管道|暗管|pH|重金属/],
  [/废气|烟|大气|异味|恶臭|喷漆|挥发|二氧化硫|氮氧化物/, /烟气|气体|挥发|离子化|热成像|恶臭|黑度|风速|油烟|油气/],
  [/尘|颗粒物/, /尘|颗粒物|无人机/],
  [/噪声/, /声级|噪声/],
  [/固废|危废|废物|土壤/, /土壤|重金属|荧光|无人机/],
  [/辐射|放射/, /辐射|剂量/],
  [/尾气|机动车|非道路/, /尾气|烟度|车载/],
]

/** Groups the devices: first those that suit the task's text, then the other instruments, and last office and general equipment. */
export function sortDevices(devices: readonly Device[], taskText: string) {
  const wantedNames = topicDevices.filter(([topic]) => topic.test(taskText)).map(([, names]) => names)
  const rankOf = ({ name }: Device) => (wantedNames.some(names => names.test(name)) ? 0 : /仪|计$|采样|检测|无人|试剂/.test(name) && !/扫描|投影/.test(name) ? 1 : 2)
  return ['适合该任务', '其他检测、取证仪器', '其他装备']
    .map((label, rank) => ({ label, some: devices.filter(one => rankOf(one) === rank) }))
    .filter(group => group.some.length > 0)
}
