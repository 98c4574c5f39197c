<script setup lang="ts">
import { computed } from 'vue'
import { comparisons, measures, newComparison, newGroup, newSilence, periods, values, type Choices, type Term } from './condition'
import { optionsOf } from '@/ui/tone'

/** One group of an alarm condition: its terms, joined by 且 or 或; a group may hold groups. */
const props = defineProps<{ choices: Choices | undefined, depth?: number, label: string }>()
const group = defineModel<Term>({ required: true })
const emit = defineEmits<{ drop: [] }>()
const depth = computed(() => props.depth ?? 0)
const terms = computed(() => group.value.terms ?? [])
const unitOf = (term: Term) => (term.measure === 'number' ? props.choices?.factors.find(factor => factor.code === term.factor)?.unit ?? '' : '%')

function removeTerm(at: number) { terms.value.splice(at, 1) }
</script>

<template>
  <div class="in-column-close" :class="{ inner: depth > 0 }">
    <div class="in-row">
      <span v-if="depth > 0" class="hint">一组：</span>
      <el-select v-model="group.kind" class="join" :aria-label="`${label}的条件之间`">
        <el-option value="all" label="全部满足（且）" />
        <el-option value="any" label="任一满足（或）" />
      </el-select>
      <el-button v-if="depth > 0" link type="danger" @click="emit('drop')">删除该组</el-button>
    </div>
    <template v-for="(term, at) in terms" :key="at">
      <TermEditor v-if="term.kind === 'all' || term.kind === 'any'" v-model="terms[at]!" :choices="choices" :depth="depth + 1" :label="`${label}第${at + 1}组`"
        @drop="removeTerm(at)" />
      <div v-else-if="term.kind === 'noData'" class="in-row">
        <el-select v-model="term.factor" filterable clearable class="factor" placeholder="任何因子" :aria-label="`${label}第${at + 1}项的因子`"
          @clear="term.factor = ''">
          <el-option value="" label="任何因子" />
          <el-option v-for="one in choices?.factors ?? []" :key="one.code" :value="one.code" :label="one.name" />
        </el-select>
        <el-select v-model="term.period" class="period" :aria-label="`${label}第${at + 1}项的数据`" :options="optionsOf(periods)" />
        <el-input-number v-model="term.minutes" :min="1" :max="10080" :controls="false" class="number" :aria-label="`${label}第${at + 1}项的分钟数`" />
        <span>分钟未收到</span>
        <el-button link type="danger" @click="removeTerm(at)">删去</el-button>
      </div>
      <div v-else class="in-row">
        <el-select v-model="term.factor" filterable class="factor" placeholder="监测因子" :aria-label="`${label}第${at + 1}项的因子`">
          <el-option v-for="one in choices?.factors ?? []" :key="one.code" :value="one.code" :label="one.name">
            {{ one.name }}<span class="hint">（{{ one.outlets }}个排放口）</span>
          </el-option>
        </el-select>
        <el-select v-model="term.period" class="period" :aria-label="`${label}第${at + 1}项的数据`" :options="optionsOf(periods)" />
        <el-select v-model="term.value" class="value" :aria-label="`${label}第${at + 1}项的值`" :options="optionsOf(values)" />
        <el-select v-model="term.comparison" class="than" :aria-label="`${label}第${at + 1}项的比较`" :options="optionsOf(comparisons)" />
        <el-select v-model="term.measure" class="measure" :aria-label="`${label}第${at + 1}项的比较对象`" :options="optionsOf(measures)" />
        <el-input-number v-model="term.number" :controls="false" class="number" :aria-label="`${label}第${at + 1}项的触发值`" />
        <span class="unit">{{ unitOf(term) }}</span>
        <span class="hint">解除值</span>
        <el-input-number v-model="term.clear" :controls="false" :value-on-clear="null" class="number" placeholder="相同"
          :aria-label="`${label}第${at + 1}项的解除值`" />
        <span class="unit">{{ unitOf(term) }}</span>
        <el-button link type="danger" @click="removeTerm(at)">删去</el-button>
      </div>
    </template>
    <div class="in-row">
      <el-button link type="primary" @click="terms.push(newComparison())">＋ 比较</el-button>
      <el-button link type="primary" @click="terms.push(newSilence())">＋ 无数据</el-button>
      <el-button v-if="depth < 1" link type="primary" @click="terms.push(newGroup())">＋ 一组条件</el-button>
    </div>
  </div>
</template>

<style scoped>
.inner { padding: var(--gap-2) var(--gap-3); border-left: 3px solid var(--line); background: var(--page); }
.join { width: 160px; }
.factor { width: 170px; }
.period { width: 96px; }
.value { width: 172px; }
.than { width: 92px; }
.measure { width: 160px; }
.number { width: 84px; }
.unit { min-width: 14px; }
</style>
