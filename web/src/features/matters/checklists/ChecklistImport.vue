<script setup lang="ts">
import WorkbookImport from '@/ui/WorkbookImport.vue'

const columns = [
  ['type', '题型：select_one 列表名、select_multiple 列表名、text、integer、decimal、range、date、time、dateTime、geopoint、image、note；分组和逐项填写（begin_repeat）'],
  ['name、label、hint', '名称、问题、检查方法。如有多种语言，取中文'],
  ['required、default', '必答题填 yes；常用答案'],
  ['relevant、constraint', '显示条件；对答案的要求。可使用比较、selected()、and、or、not()'],
  ['finding', '问题判定条件，如 . > 9。如不填，是否题答“否”即判定为发现问题'],
  ['unit、factor', '数值的单位；如需对照限值，填 HJ 212 因子编码，如 a21002'],
  ['article、violation_codes', '依据的条文；发现问题时可能涉及的案由，如 V022'],
  ['evidence、evidence_on_no', '证据种类；如发现问题时必须拍照，填 yes'],
  ['says_part、says_yes、says_no、says_value', '写入笔录的位置；答为是、答为否的语句；其他题型的语句，{} 处写入答案'],
]
</script>

<template>
  <WorkbookImport title="导入检查清单" list="/checklists" accept=".xlsx,.xls" edit about="survey 表的各列" :parts="columns">
    可导入 ODK、Kobo 等软件使用的表格（XLSForm），也可导入从<RouterLink to="/checklists">现有清单</RouterLink>下载的表格。导入后是草稿：
    名称、版本和适用行业在下一页填写，未导入的内容逐条列出。
  </WorkbookImport>
</template>
