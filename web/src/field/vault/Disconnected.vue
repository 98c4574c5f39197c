<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { rescue, unsaved } from './rescue'

/** Covers the app when only a reload helps. An app on the home screen has no reload button of its own. */
const isSlow = ref(false)
setTimeout(() => { isSlow.value = true }, 15_000)
const pendingWrites = computed(() => [...unsaved].filter(([, state]) => state !== 'rescued'))
const hasFailed = computed(() => pendingWrites.value.some(([, state]) => state === 'failed'))
const copies = shallowRef<{ name: string, address: string }[]>([])
watch(pendingWrites, async writes => {
  const files = await Promise.all(writes.flatMap(([one]) => one.file?.() ?? []))
  copies.value = files.map(file => ({ name: file.name, address: URL.createObjectURL(file) }))
}, { immediate: true })
const isConfirming = ref(false)
const reload = () => location.reload()
</script>

<template>
  <div class="cover" role="alertdialog" aria-modal="true" aria-labelledby="disconnected">
    <div class="pad">
      <h2 id="disconnected">需要重新打开应用</h2>
      <p>手机断开了本应用的存储。此前的记录均已保存，重新打开无需联网。</p>
      <template v-if="!pendingWrites.length">
        <p v-if="[...unsaved.keys()].some(one => one.file)" class="good">刚才的照片、录音录像或签名已另行保存，解锁后自动补入记录。</p>
        <p class="hint">打开后请核对最后填写的一项是否已保存。</p>
        <button type="button" class="button filled" @click="reload">重新打开</button>
      </template>
      <template v-else>
        <p v-if="hasFailed" class="note bad">刚才的内容尚未保存。</p>
        <p v-else class="note" role="status">正在另存刚才的内容，请勿关闭…</p>
        <template v-if="hasFailed || isSlow">
          <p v-if="copies.length">请先将文件保存到手机，重新打开后在“证据”中加入；签名需重新签署。</p>
          <a v-for="copy in copies" :key="copy.address" :href="copy.address" :download="copy.name" class="button">存到手机：{{ copy.name }}</a>
          <button v-if="hasFailed" type="button" class="button filled" @click="rescue">重试</button>
          <button type="button" class="plain" @click="isConfirming ? reload() : isConfirming = true">{{ isConfirming ? '未保存的内容将丢失，再次点击即重新打开'
            : '重新打开' }}</button>
        </template>
      </template>
    </div>
  </div>
</template>

<style scoped>
.cover { position: fixed; z-index: 40; top: 0; right: 0; bottom: 0; left: 0; overflow: auto; background: var(--surface); }
.pad { max-width: 640px; margin: 18vh auto 0; }
</style>
