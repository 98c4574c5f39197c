<script setup lang="ts">
import StateTag from '@/ui/StateTag.vue'
import { plainText, stretchText } from '@/ui/format'
import { effectWord, lengthText, levelWords, markStates, type MarkView } from './mark'

/** The day's marks, including those that have ended. */
defineProps<{ marks: readonly MarkView[] }>()
const emit = defineEmits<{ change: [mark: MarkView], done: [] }>()
</script>

<template>
  <section class="day-marks" aria-label="当天的标记">
    <h2 class="gap-below">当天的标记</h2>
    <p v-if="!marks.length" class="hint">当日暂无标记；无标记的时段视为正常运行、数据有效。</p>
    <table v-else class="ruled">
      <thead>
        <tr>
          <th scope="col">标记</th>
          <th scope="col">时段</th>
          <th scope="col">时长</th>
          <th scope="col">作用</th>
          <th scope="col">状态</th>
          <th scope="col">原因、疑点</th>
          <th scope="col">标记人</th>
          <th scope="col">操作</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="mark in marks" :key="mark.id" :class="{ over: mark.state !== 'standing' && mark.state !== 'waiting' }">
          <td><RouterLink :to="`/marks/${mark.id}`">{{ mark.name }}</RouterLink> <span class="hint">{{ levelWords[mark.level] }}</span></td>
          <td>{{ stretchText(mark.fromAt, mark.toAt) }}</td>
          <td>{{ lengthText(mark.minutes) }}</td>
          <td>{{ effectWord(mark.effect) }}</td>
          <td><StateTag v-bind="markStates[mark.state]" /> <StateTag v-if="mark.late" word="逾期" tone="near" /></td>
          <td class="why">
            {{ plainText(mark.note) }}<template v-for="doubt in mark.doubts" :key="doubt.code">
              <br><StateTag :word="doubt.code" :tone="doubt.doubtful ? 'bad' : 'plain'" /> {{ doubt.say }}
            </template>
          </td>
          <td>{{ plainText(mark.madeBy) }}</td>
          <td>
            <button v-if="mark.acts.includes('change')" type="button" class="as-link" @click="emit('change', mark)">
              修改
            </button> <RouterLink :to="`/marks/${mark.id}`">打开</RouterLink>
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
.day-marks { padding: var(--gap-3); background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); }
th { white-space: nowrap; }
.why { max-width: 420px; overflow-wrap: anywhere; }
.over td { color: var(--ink-3); }
</style>
