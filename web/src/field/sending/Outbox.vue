<script setup lang="ts">
import { words } from '@/api/words'
import { dayText, shortText, sizeText } from '@/ui/format'
import { online, signedOut } from '../link/link'
import { partSize } from '../notebook/files'
import { mediumWords } from '../notebook/notes'
import { unsent } from '../serve/carried'
import Icon from '../ui/Icon.vue'
import Screen from '../ui/Screen.vue'
import SignIn from '../vault/SignIn.vue'
import type { FileRow, NotebookRow } from '../vault/store'
import { vault } from '../vault/vault'
import { besides } from './besides'
import ExportButton from './ExportButton.vue'
import { anyWaits, files, filesText, isRemnant, notebooks, notesWait, unconfirmed } from './held'
import { nameOf } from './names'
import { keptUntil } from './outbox'
import RefusedLetters from './RefusedLetters.vue'
import RefusedNotebook from './RefusedNotebook.vue'
import Stranded from './Stranded.vue'

/** Lists every notebook on the phone, and how much of each the server has received. */
const back = (history.state as { back?: string } | null)?.back ?? '/'
const unsentText = (row: NotebookRow) => [notesWait(row) ? `${row.count - (row.standing?.have ?? 0)} 条记录` : '',
  filesText(unconfirmed.value.filter(file => file.notebookId === row.id))].filter(Boolean).join('、')
const remnantsOf = (row: NotebookRow) => files.value.filter(file => file.notebookId === row.id && isRemnant(file))

function remnantText({ medium, size, parts, confirmed, refused }: FileRow) {
  const rest = size > parts * partSize ? `后面的 ${sizeText(size - parts * partSize)} 未存入本应用，请到相册中查找原文件。` : ''
  return `有${mediumWords[medium]}未保存完毕，已保存的部分${refused ? `未被接收：${refused}` : confirmed ? '服务器已收到。' : '照常传。'}${rest}`
}
</script>

<template>
  <Screen title="手机中的记录" :back="back">
    <div class="pad">
      <template v-if="signedOut && online">
        <p class="note">登录已过期。记录均保存在手机中，重新登录后继续上传。</p>
        <SignIn />
      </template>
      <RefusedLetters />
      <template v-for="one in besides" :key="one.word">
        <RouterLink v-if="one.path" :to="one.path" class="note">{{ one.word }}尚未上传，点击查看。</RouterLink>
      </template>
      <Stranded />
      <template v-if="anyWaits || unsent.length">
        <p class="hint">本应用打开时才会上传，关机不会丢失。如无法登录，请导出后交给办公室。</p>
        <ExportButton />
      </template>
      <p v-if="!notebooks.length" class="hint">手机中暂无现场记录。</p>
      <template v-for="row in [...notebooks].reverse()" :key="row.id">
        <RouterLink :to="`/${row.found ? 'found' : 'visits'}/${row.id}`" class="card book">
          <h3>{{ nameOf(row) }}</h3>
          <p class="hint">{{ shortText(row.begunAt) }} 到场{{ row.standing ? `，${words.NotebookState[row.standing.state].word}` : '' }}</p>
          <p v-if="row.vaultId !== vault?.id" class="hint">使用旧密钥加密，无法在手机上查看，仍正常上传。</p>
          <p v-for="file in remnantsOf(row)" :key="file.id" class="note" :class="{ bad: file.refused }">{{ remnantText(file) }}</p>
          <p v-if="row.standing?.obstacle && !row.abandoned && !row.refused" class="note">{{ row.standing.obstacle }}记录不会丢失，由负责人处理。</p>
          <b v-if="unsentText(row)" class="with-icon near"><Icon name="phone" />{{ unsentText(row) }}只在本机</b>
          <b v-else-if="row.receipt" class="with-icon good"><Icon name="done" />已有回执，本机保留至 {{ dayText(keptUntil(row.receipt)) }}</b>
          <b v-else class="with-icon good"><Icon name="done" />现有记录均已上传</b>
        </RouterLink>
        <RefusedNotebook :row="row" />
      </template>
    </div>
  </Screen>
</template>

<style scoped>
.book { color: inherit; }
</style>
