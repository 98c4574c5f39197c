<script setup lang="ts">
import { computed } from 'vue'
import { online } from '../link/link'
import type { Notebook } from '../notebook/notebook'
import { listed } from '../notebook/notes'
import { filesText, notebooks, unconfirmed } from '../sending/held'
import { askAgain } from '../sending/outbox'
import RefusedNotebook from '../sending/RefusedNotebook.vue'
import Icon from '../ui/Icon.vue'
import Screen from '../ui/Screen.vue'
import Glimpse from '../visit/Glimpse.vue'
import { outcomeOf } from './outcome'

/** Shows a clue that is finished on the phone, and how much of it the server has received. */
const { book } = defineProps<{ book: Notebook }>()
const row = computed(() => notebooks.value.find(one => one.id === book.id))
const unsentFilesText = computed(() => filesText(unconfirmed.value.filter(file => file.notebookId === book.id)))
askAgain([book])
</script>

<template>
  <Screen title="现场发现" back="/" white>
    <div v-if="row" class="pad">
      <h2>{{ outcomeOf(row) }}</h2>
      <RefusedNotebook :row="row" />
      <b v-if="row.receipt && !row.refused" class="with-icon good"><Icon name="done" />已全部上传，已有回执</b>
      <p v-else-if="!row.refused" class="note">{{ unsentFilesText || '记录' }}暂存于手机。在有信号处打开本应用即自动续传，关机不会丢失。</p>
      <p><b v-if="book.visit.content.partyName !== book.visit.content.place">{{ book.visit.content.partyName }}</b> {{ book.visit.content.place }}</p>
      <p class="written">{{ book.visit.sighted!.matter }}</p>
      <div class="chips">
        <RouterLink v-for="(one, at) in listed(book.visit)" :key="one.fileId" :to="`/visits/${book.id}/evidence/${one.fileId}`" :aria-label="`查看第 ${at + 1} 份`">
          <Glimpse :book="book" :exhibit="one" />
        </RouterLink>
      </div>
      <a v-if="online && row.standing?.sighting?.clue" :href="`/clues/${row.standing.sighting.clueId}`" class="button">查看办理情况，更正或撤回</a>
      <p v-else-if="!row.abandoned && !row.standing?.sighting?.withdrawn" class="hint">如填写有误，可在联网上报后在此更正或撤回。</p>
    </div>
    <template #actions><RouterLink to="/" class="button filled">完成</RouterLink></template>
  </Screen>
</template>
