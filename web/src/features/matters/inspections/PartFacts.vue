<script setup lang="ts">
import { computed } from 'vue'
import { asked, isFinding } from '@/ui/answers'
import { statement } from '@/ui/findings'
import FormField from '@/ui/FormField.vue'
import { plainText } from '@/ui/format'
import RecordSamples from '../samples/RecordSamples.vue'
import { describeAwaited } from '../samples/sampling'
import type { RecordContent, RecordFileView } from './record'

/** The facts found on site. The text of the originating clues is shown alongside, and the checklist's findings can be copied into the facts. */
const props = defineProps<{ file: RecordFileView }>()
const content = defineModel<RecordContent>({ required: true })
const findingTexts = computed(() => props.file.checklist ? asked(props.file.checklist, content.value.answers)
  .filter(isFinding).map(one => statement(one.question, one.answer!)).filter(Boolean) : [])

function copyFindings() {
  content.value.violation = [content.value.violation, ...findingTexts.value.filter(text => !content.value.violation.includes(text))].filter(Boolean).join('\n')
}
function conclude(found: boolean | null) {
  Object.assign(content.value, { found, awaitsResults: found === null || null })
  if (found === null) content.value.violation = describeAwaited(content.value)
  else if (content.value.violation === describeAwaited(content.value)) content.value.violation = ''
}
function markNothingFound() {
  conclude(false)
  content.value.violation = '未发现违法行为。'
}
</script>

<template>
  <aside v-if="file.sources.length" class="sources">
    <b>线索和督办</b>
    <p v-for="one in file.sources" :key="one.number">
      {{ one.number }}<template v-if="one.orderNumber">（督办单 {{ one.orderNumber }}）</template>：{{ plainText(one.content) }}
    </p>
  </aside>
  <FormField v-slot="{ id }" field="content.production" label="建设和生产情况" required>
    <el-input :id="id" v-model="content.production" type="textarea" :autosize="{ minRows: 3 }" placeholder="项目名称、规模、生产工艺、检查时生产工况" />
  </FormField>
  <FormField v-slot="{ id }" field="content.permits" label="环保手续" required>
    <el-input :id="id" v-model="content.permits" type="textarea" :autosize="{ minRows: 2 }" placeholder="环评批复、验收、排污许可证" />
  </FormField>
  <FormField v-slot="{ id }" field="content.treatment" label="产污和治污设施运行" required>
    <el-input :id="id" v-model="content.treatment" type="textarea" :autosize="{ minRows: 3 }" placeholder="产污环节、治理设施、运行参数、台账、自动监控设备" />
  </FormField>
  <RecordSamples v-model="content.samples" :record="file.id" :content="content" />
  <FormField v-slot="{ id }" field="content.found" label="是否发现违法行为" required>
    <div class="row in-row-wide">
      <el-radio-group :id="id" aria-label="是否发现违法行为" :model-value="content.awaitsResults ? 'awaited' : content.found ?? undefined" size="large"
        @update:model-value="chosen => conclude(chosen === 'awaited' ? null : chosen === true)">
        <el-radio-button :value="true">发现</el-radio-button>
        <el-radio-button :value="false" :disabled="!!content.samples?.length">未发现</el-radio-button>
        <el-radio-button value="awaited" :disabled="!content.samples?.length && !content.measurements.length">待监测结果</el-radio-button>
      </el-radio-group>
      <button v-if="!content.samples?.length" type="button" class="as-link" @click="markNothingFound">未发现，一并填写</button>
    </div>
  </FormField>
  <FormField v-slot="{ id }" field="content.violation" label="违法情况" required hint="持续时间、次数、过程、排放去向、影响。从线索带入的文字，请按现场所见改写。">
    <el-input :id="id" v-model="content.violation" type="textarea" :autosize="{ minRows: 5 }" />
    <button v-if="findingTexts.length" type="button" class="as-link" @click="copyFindings">带入检查清单中发现问题的 {{ findingTexts.length }} 项</button>
  </FormField>
  <FormField v-if="content.found" v-slot="{ id }" field="content.measures" label="现场措施或处理建议" required>
    <el-input :id="id" v-model="content.measures" type="textarea" :autosize="{ minRows: 2 }" placeholder="例如：责令立即改正，建议立案" />
  </FormField>
  <FormField v-slot="{ id }" field="content.sampling" label="采样及拍摄情况" required>
    <el-input :id="id" v-model="content.sampling" type="textarea" :autosize="{ minRows: 2 }" placeholder="点位、样品编号、拍摄内容；如未采样，填写“未采样”" />
  </FormField>
  <FormField v-slot="{ id }" field="content.other" label="其他">
    <el-input :id="id" v-model="content.other" type="textarea" :autosize="{ minRows: 2 }" />
  </FormField>
</template>

<style scoped>
.sources { padding: var(--gap-3); border-radius: var(--radius); background: var(--page); font-size: 14px; }
.as-link { align-self: flex-start; min-height: 32px; }
</style>
