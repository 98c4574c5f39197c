<script lang="ts">
import { ref, watch } from 'vue'

const boxes = { todo: '待办', urged: '督办', filing: '立案期限', done: '已办' }
// Outlives the page, so that going back returns to the same list.
const box = ref<keyof typeof boxes>('todo')
</script>

<script setup lang="ts">
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dueText, plainText, shortText, toMillis } from '@/ui/format'
import { now } from '../link/clock'
import Icon from '../ui/Icon.vue'
import Screen from '../ui/Screen.vue'
import Asked from './Asked.vue'

const page = ref(1)
const size = 50

// Nobody applies for more time to file, so no inbox lists these. Clues with a running filing deadline are listed by that deadline instead.
async function readBox() {
  if (box.value === 'filing') {
    const { items, total } = await get('/api/clues', { undecided: true, sort: 'filingDue', page: page.value, size })
    const rows = items.map(clue => ({
      path: `/clues/${clue.id}`, step: `线索 · ${words.ClueState[clue.state].word}`, title: `${clue.number} ${clue.target}`, late: false,
      when: clue.filingDue ? `${clue.filingDue} 前决定是否立案` : '', others: [],
    }))
    return { total, ofOthers: 0, rows }
  }
  const [{ items, total }, counts] = await Promise.all([
    get('/api/inbox', { box: box.value, page: page.value, size }), box.value === 'todo' ? get('/api/inbox/open') : undefined,
  ])
  return { total, ofOthers: counts?.ofOthers ?? 0, rows: items.map(item => ({ ...toLine(item), others: item.others.map(toLine) })) }
}
function toLine({ path, kind, step, title, dueAt, arrivedAt }: Schemas['InboxItem']) {
  const late = box.value !== 'done' && !!dueAt && toMillis(dueAt) < now()
  return { path, step: step ? `${kind} · ${step}` : kind, title, late, when: dueAt ? `${late ? '已逾期，' : ''}期限 ${dueText(dueAt)}` : shortText(arrivedAt) }
}
const load = useLoad(readBox)
useLive('inbox', () => void load.reload(), 3000)
useLive('clues', () => { if (box.value === 'filing') void load.reload() }, 3000)
watch(box, () => { page.value = 1 })
watch([box, page], () => {
  load.data.value = undefined
  void load.reload()
})
const fitsPhone = (path: string) => /^\/(tasks|clues|cases)\/\w+$/.test(path)
</script>

<template>
  <Screen>
    <div class="chips top">
      <button v-for="(word, key) in boxes" :key="key" type="button" class="chip" :aria-pressed="box === key" @click="box = key">{{ word }}</button>
    </div>
    <Asked v-slot="{ data }" :load="load">
      <h2>{{ boxes[box] }} {{ data.total - data.ofOthers }} 件</h2>
      <p v-if="data.ofOthers" class="hint">另有 {{ data.ofOthers }} 件通常由其他岗位办理，列在最后。</p>
      <ul v-if="data.rows.length" class="rows card">
        <li v-for="(one, at) in data.rows" :key="at">
          <component :is="fitsPhone(line.path) ? 'RouterLink' : 'a'" v-for="(line, place) in [one, ...one.others]" :key="place"
            v-bind="fitsPhone(line.path) ? { to: `/review${line.path}` } : { href: line.path }" class="row" :class="{ other: place > 0 }">
            <span class="grow">
              <template v-if="place > 0">同一事项还需：{{ line.step }}</template>
              <template v-else><b>{{ line.step }}</b>{{ plainText(line.title) }}</template>
              <span :class="line.late ? 'bad' : 'hint'">{{ line.when }}{{ fitsPhone(line.path) ? '' : ' · 在办公页面打开' }}</span>
            </span>
            <Icon name="next" />
          </component>
        </li>
      </ul>
      <div v-if="data.total > size" class="pair">
        <button type="button" class="button" :disabled="page === 1" @click="page--">上一页</button>
        <button type="button" class="button" :disabled="page * size >= data.total" @click="page++">下一页</button>
      </div>
    </Asked>
  </Screen>
</template>

<style scoped>
.top { padding: 16px 16px 0; }
.row.other { padding-top: 0; padding-left: 32px; border-top: 0; }
</style>
