<script setup lang="ts">
import { ref } from 'vue'
import { useRoute } from 'vue-router'
import { backFromCamera, leavingForCamera } from '../link/camera'
import { storeFileWithNote } from '../notebook/files'
import type { Notebook } from '../notebook/notebook'
import Icon from '../ui/Icon.vue'
import { complain, say, useBusy } from '../ui/feedback'
import type { Medium } from '../vault/store'

/** Takes a photo or film with the camera or, without a `medium`, picks files on the phone. Each file is hashed and on disk before it is reported as saved. */
const props = defineProps<{ book: Notebook, word: string, medium?: 'photo' | 'film', itemId?: string, subject?: string, proves?: string, filled?: boolean }>()
const emit = defineEmits<{ stored: [fileId: string] }>()
const route = useRoute()
const progress = ref(0)
const { busy, run } = useBusy()

const mediumOf = ({ type, name }: File): Medium => props.medium
  ?? (/^image\/(?!tiff)/.test(type) || /\.hei[cf]$/i.test(name) ? 'photo' : type.startsWith('video/') || /\.(m2?ts|mkv)$/i.test(name) ? 'film'
    : type.startsWith('audio/') || /\.amr$/i.test(name) ? 'sound' : 'paper')

async function storeFile(file: File) {
  const { book, itemId, subject, proves } = props
  progress.value = 0
  const caption = (fileId: string) => subject ? { caption: { fileId, subject, proves: proves ?? '', place: '', left: false } } : undefined
  const fileId = await storeFileWithNote(book, file, mediumOf(file), itemId ?? null, caption, part => { progress.value = part })
  say('已存入手机')
  emit('stored', fileId)
}

function onFilesChosen(event: Event) {
  backFromCamera()
  const input = event.target as HTMLInputElement
  const chosenFiles = [...input.files ?? []]
  input.value = ''
  return run(async () => { for (const file of chosenFiles) await storeFile(file).catch(complain) })
}
</script>

<template>
  <label class="button" :class="{ filled }" :aria-busy="busy">
    <template v-if="busy">正在存 {{ Math.floor(progress * 100) }} %</template>
    <template v-else><Icon :name="medium === 'photo' ? 'camera' : medium ?? 'paper'" />{{ word }}</template>
    <input type="file" :accept="medium && (medium === 'photo' ? 'image/*' : 'video/*')" :capture="medium && 'environment'" :multiple="!medium" :disabled="busy"
      :aria-label="word" @click="leavingForCamera(route.fullPath)" @cancel="backFromCamera" @change="onFilesChosen">
  </label>
</template>

<style scoped>
label { position: relative; }
label:focus-within { outline: 3px solid var(--accent); }
input { position: absolute; width: 1px; height: 1px; opacity: 0; }
</style>
