<script setup lang="ts">
import { computed } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, today } from '@/ui/format'
import KeeperButton from '../qualifying/KeeperButton.vue'

type Note = Schemas['ReadCareerNote']

const props = defineProps<{ person: string }>()
const session = useSession()
const path = `/api/staff-files/${props.person}` as const
const load = useLoad(() => get(path))
useLive(['people', 'mentorings', 'exemptions'], () => void load.reload())

const file = computed(() => load.data.value?.file)
const secondment = computed(() => load.data.value?.notes.find(note => note.days && (note.lastDay ?? today()) >= today()))
const facts = computed(() => {
  const { tenure, work, schooling, majorField, major, frontLineYear } = file.value ?? {}
  return [
    ['编制', tenure && words.StaffTenure[tenure].word],
    ['借调', secondment.value ? `${words.CareerNoteKind[secondment.value.kind].word} ${secondment.value.days} 天` : '无'],
    ['从事', work && words.StaffWork[work].word],
    ['学历', schooling && words.Schooling[schooling].word],
    ['专业', major || (majorField && words.MajorField[majorField].word)],
    ['一线执法', frontLineYear && `${frontLineYear} 年起`],
  ]
})

/** Each kind of career note, with the label of its title field and whether it has a last day. */
const kinds = [
  ['position', '单位和职务', true], ['lent', '借调到的单位', true], ['borrowed', '原单位', true], ['honour', '荣誉名称', false], ['insurance', '险种', true],
  ['checkup', '体检项目', false],
] as const

async function removeNote(note: Note) {
  if (!await confirmAction(`删除“${note.title}”？仅用于登记有误的记录。`, '删除')) return
  await perform(() => call('DELETE', `${path}/notes/${note.id}`), '已删除')
  await load.reload()
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <dl>
        <div v-for="[label, text] in facts" :key="String(label)">
          <dt class="small-text">{{ label }}</dt><dd :class="{ hint: !text }">{{ plainText(String(text || '未登记')) }}</dd>
        </div>
      </dl>
      <div class="in-row">
        <KeeperButton :path="path" word="编制和学历" :extra-body="{ version: file?.version ?? 0 }" @done="load.reload" :initial="file ? { ...file } : undefined" />
        <KeeperButton v-for="[kind, label, lasts] in kinds" :key="kind" :path="`${path}/notes`" :word="`登记${words.CareerNoteKind[kind].word}`"
          :extra-body="{ kind }"
          :overrides="() => ({ kind: null, title: { label }, ...(lasts ? { firstDay: { label: '开始日期' } } : { lastDay: null }) })" @done="load.reload" />
      </div>
      <p v-if="!data.notes.length" class="hint">暂无履历、借调和荣誉的记录。</p>
      <ul class="unmarked gap-around">
        <li v-for="note in data.notes" :key="note.id">
          <StateTag v-bind="words.CareerNoteKind[note.kind]" />
          <span class="what">{{ plainText(note.title) }} <span class="hint">{{ plainText(note.detail) }}</span></span>
          <span class="hint">
            {{ dayText(note.firstDay) }}{{ !note.lasts ? '' : note.lastDay ? ` 至 ${dayText(note.lastDay)}` : ' 起' }}{{ note.days ? `，已 ${note.days} 天` : '' }}
          </span>
          <KeeperButton v-if="note.lasts && (note.lastDay ?? today()) >= today()" :path="`${path}/notes/${note.id}/end`" word="结束" :title="`结束：${note.title}`"
            look="link" :initial="{ lastDay: today() }" @done="load.reload" />
          <button v-if="session.may('keepStaffFiles')" type="button" class="as-link no-print" @click="removeNote(note)">删除</button>
        </li>
        <li v-for="pair in data.mentorings" :key="pair.id">
          <StateTag word="结对" /><RouterLink :to="`/mentorings/${pair.id}`" class="what">{{ plainText(`${pair.mentor} 带 ${pair.learner}`) }}</RouterLink>
          <StateTag v-bind="words.MentoringState[pair.state]" />
        </li>
        <li v-for="plea in data.exemptions" :key="plea.id">
          <StateTag word="免责" /><RouterLink :to="`/exemptions/${plea.id}`" class="what">{{ plea.number }}</RouterLink>
          <StateTag v-bind="words.ExemptionState[plea.state]" />
        </li>
      </ul>
      <p class="hint">保险和体检信息仅本人和档案管理人员可查看{{ data.seesPrivate ? '' : '，此处不显示' }}。</p>
    </template>
  </LoadState>
</template>

<style scoped>
dl { display: grid; grid-template-columns: repeat(auto-fit, minmax(96px, 1fr)); gap: var(--gap-2); margin: 0 0 var(--gap-3); }
dl div { padding: var(--gap-2) var(--gap-3); border-radius: var(--radius); background: var(--page); }
dd:not(.hint) { font-weight: 600; }
li { display: flex; flex-wrap: wrap; align-items: baseline; gap: var(--gap-2); padding: 6px 0; border-bottom: 1px solid var(--line); }
.what { flex: 1 1 160px; overflow-wrap: anywhere; }
</style>
