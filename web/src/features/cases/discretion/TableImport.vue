<script setup lang="ts">
import { download } from '@/api/client'
import { perform } from '@/ui/feedback'
import WorkbookImport from '@/ui/WorkbookImport.vue'

const example: string = 'EX-GENERAL-1'
const template = () => perform(() => download(`/api/shipped-discretion-tables/${example}/workbook`), '已下载')
const parts = [
  ['裁量表', '名称、发布机关、文号、施行日期、适用案由，以及模型：多因素百分比、权重累加、幅度，或公式（如二维叠加函数）'],
  ['因素', '每个档次一行，由轻到重。已填写“自动取值”和“起点”的因素，办案时按案卷材料自动选定档次'],
  ['测试向量', '至少提供两个按原文计算的示例。示例全部计算正确，且加重任一因素均不使罚款减少，方可导入'],
]
</script>

<template>
  <WorkbookImport title="导入裁量表" list="/discretion-tables" accept=".xlsx,.xls,.csv" about="模板的三张工作表" :parts="parts">
    下载模板，将其中的示例替换为本省裁量基准的内容，每张表一个文件。导入后可预览，由法制人员核对原文并确认后，方可用于本辖区的案件。
    <template #buttons><el-button @click="template">下载模板（示例）</el-button></template>
  </WorkbookImport>
</template>
