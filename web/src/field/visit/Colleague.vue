<script setup lang="ts">
import { useRoute, useRouter } from 'vue-router'
import type { Notebook } from '../notebook/notebook'
import { joinCode } from '../scan/codes'
import Exchange from './Exchange.vue'

/** Exchanges codes with the second phone, which confirms its presence or, before the signing, reports how much it has noted. */
const { book } = defineProps<{ book: Notebook }>()
const [tally, router] = ['tally' in useRoute().query, useRouter()]
const { job, found } = book.setting
const requestCode = joinCode(job.id, book.id, found && job.crew[0]!.personId)
const back = `/visits/${book.id}/${tally ? 'read' : 'door'}`

async function saveCode(code: string) {
  await book.add(() => tally ? { tally: code } : { colleague: { code, fileId: null } })
  await router.replace(back)
}
</script>

<template>
  <Exchange :book="book" :title="tally ? '并入同事的记录' : '两人到场'" :back="back" :code="requestCode" :about="book.id"
    does="对方手机将显示二维码" :take="saveCode" />
</template>
