<script setup lang="ts">
import { computed } from 'vue'
import FormField from '@/ui/FormField.vue'
import { plainText } from '@/ui/format'
import GaugeBar from './GaugeBar.vue'
import type { Marks, SheetLine } from './marks'

/** The score sheet as a form: for the agency itself, or for its reviewer. */
const props = defineProps<{ lines: readonly SheetLine[], passPoints: number, noteWord: string }>()
const marks = defineModel<Marks>({ required: true })
const sum = computed(() => Object.values(marks.value).reduce((all, mark) => all + (mark.points ?? 0), 0))
const reviewing = computed(() => props.lines.some(line => line.own !== null))

function fillRest() {
  for (const { item, own } of props.lines) marks.value[item.code]!.points ??= own ?? item.worth
}
</script>

<template>
  <p class="hint">
    系统可计算的项目已填入建议分，可修改。
    <button type="button" class="as-link" @click="fillRest">{{ reviewing ? '空白项按自评分填入' : '空白项按满分填入' }}</button>
  </p>
  <div v-for="line in lines" :key="line.item.code" class="item">
    <FormField v-slot="{ id }" :field="line.item.code" :label="`${line.item.name}（${line.item.worth}分${line.item.key ? '，关键项' : ''}）`" :hint="line.item.how">
      <div class="mark">
        <el-input-number :id="id" v-model="marks[line.item.code]!.points" :min="0" :max="line.item.worth" :precision="0" :controls="false" />
        <el-input v-model="marks[line.item.code]!.note" :maxlength="300" :placeholder="noteWord" :aria-label="`${line.item.name}：${noteWord}`" />
      </div>
    </FormField>
    <div>
      <GaugeBar :line="line" />
      <p v-if="line.own !== null" class="hint">
        自评 {{ line.own }} 分{{ line.ownNote && line.ownNote !== line.reading?.words ? `：${plainText(line.ownNote)}` : '' }}
      </p>
    </div>
  </div>
  <p role="status">合计 <b>{{ sum }}</b> 分；{{ passPoints }} 分以上且关键项均有得分，方可认定。</p>
</template>

<style scoped>
.item { display: grid; grid-template-columns: minmax(0, 3fr) minmax(0, 2fr); gap: var(--gap-4); align-items: end; }
.mark { display: flex; gap: var(--gap-2); } .mark .el-input-number { flex: none; width: 64px; }
</style>
