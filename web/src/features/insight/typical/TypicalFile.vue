<script setup lang="ts">
import { useRoute } from 'vue-router'
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { perform } from '@/ui/feedback'
import DoubtTable from '../publication/DoubtTable.vue'
import MaskedFields from '../publication/MaskedFields.vue'
import { hiddenIn, piecesOf, type Piece } from '../publication/publication'

/** A typical case as written beside what the public will read. */
const id = String(useRoute().params.id)
const base = `/api/typical-cases/${id}` as const
const session = useSession()
const looks = { approve: { confirm: '发布后，任何人均可查阅右栏的文本。' }, withdraw: { danger: true } }

// A decision to hide or keep identifies its words, so it can be applied to whichever version is current.
const decide = (piece: Piece, hidden: boolean) =>
  perform(async () => call('POST', `${base}/decide`, { words: piece.words, hidden, version: (await get(base)).version }), hidden ? '已隐去' : '已照登')
</script>

<template>
  <WorkflowPage :path="base" topic="typical-cases" :title="one => one.title" :state="one => words.TypicalCaseState[one.state]" :looks="looks"
    :beside="['decide']"
    :initial="(one, key) => key === 'edit' ? Object.fromEntries(one.fields.map(field => [field.key, field.before])) : {}"
    :facts="one => [['决定书文号', one.number], ['已隐去', `${hiddenIn(one.fields)} 处`]]">
    <template #default="{ thing, reload }">
      <p class="hint gap-above">已隐去的内容标红，存疑内容标黄。典型案例不点名：当事人的名称、代码和决定书文号一并隐去。</p>
      <DoubtTable :pieces="piecesOf(thing.fields)" :may-decide="thing.state === 'drafted' && session.may('publish')"
        @decide="(piece, hidden) => decide(piece, hidden).then(reload)" />
      <MaskedFields :fields="thing.fields" />
      <p class="in-row-wide">
        <RouterLink :to="`/publication/${thing.publicationId}`">所依据的决定</RouterLink>
        <a v-if="thing.state === 'published'" :href="`/public/typical-cases/${id}`" target="_blank">公开页面</a>
      </p>
    </template>
  </WorkflowPage>
</template>
