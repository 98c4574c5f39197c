<script setup lang="ts">
import { computed, ref } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import { plainText } from '@/ui/format'
import ItemMaterials from './ItemMaterials.vue'

/** 评分: scores item by item, with the current item's material alongside. No points are awarded automatically. */
const props = defineProps<{ id: string, version: number, sheet: Schemas['ReadScoreSheetView'] }>()
const emit = defineEmits<{ done: [], cancel: [] }>()

const items = props.sheet.items.filter(one => one.present || one.item.absent !== 'skip')
const flagged = [...new Set(props.sheet.found.map(one => one.ordinal))]
const model = ref({
  marks: items.map(({ item }) => ({ item: item.name, points: null as number | null, waived: null as number | null, note: '' })),
  deductions: [] as number[],
  /** Keyed by ordinal: whether the reviewer confirms a major defect that a rule detected. */
  verdicts: {} as Record<number, boolean | undefined>,
  others: [] as number[],
  reasons: {} as Record<number, string | undefined>,
})
const currentIndex = ref(0)
const listedDefects = computed(() => [...flagged, ...model.value.others])
const textOf = (ordinal: number) => props.sheet.defects.find(one => one.ordinal === ordinal)?.text
const groups = [...new Set(props.sheet.deductions.map(one => one.group))]

function check(): Record<string, string[] | undefined> {
  const unanswered = listedDefects.value.find(ordinal => !model.value.reasons[ordinal]?.trim()
    || (flagged.includes(ordinal) && model.value.verdicts[ordinal] === undefined))
  return unanswered === undefined ? {} : { defects: [`第${unanswered}项请作出认定并说明理由。`] }
}

async function save() {
  const { marks, deductions, verdicts, reasons } = model.value
  const defectsJudged = (fatal: boolean) =>
    listedDefects.value.filter(ordinal => (verdicts[ordinal] ?? true) === fatal).map(ordinal => ({ ordinal, reason: reasons[ordinal] ?? '' }))
  await call('POST', `/api/file-reviews/${props.id}/score`, {
    version: props.version,
    marks: marks.filter(mark => mark.points !== null || mark.waived).map(mark => ({ ...mark, points: mark.points ?? 0, waived: mark.waived ?? 0 })),
    deductions,
    defects: defectsJudged(true),
    dismissed: defectsJudged(false),
  })
  emit('done')
}
</script>

<template>
  <div class="beside">
    <FormPage v-model="model" :name="`score-${id}-${version}`" verb="提交评分" next="认定存在重大问题时评为0分，可不再逐项打分。" :save="save" :check="check"
      @cancel="emit('cancel')">
      <FormField v-slot="{ id: field }" field="defects" label="合法性评查：重大问题" :hint="flagged.length ? undefined : '规则未发现重大问题；事实认定和法律适用仍须阅卷判断。'">
        <el-select :id="field" v-model="model.others" multiple filterable placeholder="阅卷发现的其他重大问题">
          <el-option v-for="one in sheet.defects.filter(each => !flagged.includes(each.ordinal))" :key="one.ordinal" :value="one.ordinal"
            :label="`${one.ordinal}. ${one.text}`" />
        </el-select>
        <div v-for="ordinal in listedDefects" :key="ordinal" class="defect">
          <b>第{{ ordinal }}项 {{ textOf(ordinal) }}</b>
          <a v-for="(one, at) in sheet.found.filter(each => each.ordinal === ordinal)" :key="at" :href="one.path" target="_blank" rel="noopener">
            规则发现：{{ plainText(one.sentence) }}
          </a>
          <el-radio-group v-if="flagged.includes(ordinal)" v-model="model.verdicts[ordinal]" :aria-label="`第${ordinal}项的认定`">
            <el-radio :value="true">属于重大问题</el-radio><el-radio :value="false">不属于</el-radio>
          </el-radio-group>
          <el-input v-model="model.reasons[ordinal]" type="textarea" :rows="2" maxlength="1000" placeholder="具体理由" :aria-label="`第${ordinal}项的理由`" />
        </div>
      </FormField>
      <FormField field="marks" label="规范性评查：各类文书" hint="点击评查项，右侧显示相应材料。案情不涉及的内容记入“不涉及”，不计入标准分。">
        <div v-for="({ item, present }, at) in items" :key="item.name" class="item" :class="{ current: at === currentIndex }" @focusin="currentIndex = at">
          <p class="head">
            <button type="button" class="as-link" @click="currentIndex = at">{{ item.name }}</button><span class="hint">{{ item.worth }} 分</span>
            <span v-if="!present" class="caution at-end">{{ item.absent === 'zero' ? '案卷中缺失，得0分' : '案卷中缺失' }}</span>
          </p>
          <ul v-if="at === currentIndex"><li v-for="one in item.criteria" :key="one.text">{{ one.text }}（{{ one.worth }}）</li></ul>
          <p v-if="present || item.absent !== 'zero'" class="mark">
            <el-input-number v-model="model.marks[at]!.points" :min="0" :max="present ? item.worth : 0" :controls="false" placeholder="得分"
              :aria-label="`${item.name}得分`" />
            <el-input-number v-if="!item.bonus" v-model="model.marks[at]!.waived" :min="0" :max="item.worth" :controls="false" placeholder="不涉及"
              :aria-label="`${item.name}不涉及的分值`" />
            <el-input v-model="model.marks[at]!.note" maxlength="1000" placeholder="不得满分的原因" :aria-label="`${item.name}说明`" />
          </p>
        </div>
      </FormField>
      <FormField v-for="group in groups" :key="group" :field="group" :label="`基本要素扣分：${group}`" hint="勾选缺少的要素。">
        <el-checkbox-group v-model="model.deductions" class="deductions" :aria-label="group">
          <el-checkbox v-for="one in sheet.deductions.filter(each => each.group === group)" :key="one.ordinal" :value="one.ordinal">
            {{ one.text }}（扣 {{ one.worth }}）
          </el-checkbox>
        </el-checkbox-group>
      </FormField>
    </FormPage>
    <ItemMaterials v-if="items[currentIndex]" :held="items[currentIndex]!" />
  </div>
</template>

<style scoped>
.beside { display: grid; grid-template-columns: minmax(360px, 520px) minmax(0, 1fr); gap: var(--gap-6); align-items: start; }
.defect { display: grid; gap: 4px; padding: var(--gap-2) var(--gap-3); border-left: 3px solid var(--overdue); background: var(--page); font-size: 13px; }
.item { padding: 6px var(--gap-3); border-left: 3px solid var(--line); font-size: 13px; }
.item.current { border-left-color: var(--accent); background: var(--accent-soft); }
.head { display: flex; gap: var(--gap-2); } .head button { font-weight: 600; }
ul { margin: 4px 0; padding-left: 18px; color: var(--ink-2); }
.mark { display: flex; gap: var(--gap-2); margin-top: 4px; } .mark .el-input-number { flex: none; width: 84px; }
.deductions { display: grid; } .deductions .el-checkbox { height: auto; padding: 3px 0; white-space: normal; }
.deductions :deep(.el-checkbox__label) { line-height: 1.4; }
@media (max-width: 900px) { .beside { grid-template-columns: minmax(0, 1fr); } }
</style>
