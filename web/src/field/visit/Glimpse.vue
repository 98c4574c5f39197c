<script setup lang="ts">
import { onBeforeUnmount, onMounted, ref } from 'vue'
import { glimpse } from '../notebook/files'
import type { Notebook } from '../notebook/notebook'
import type { Taken } from '../notebook/notes'
import Icon from '../ui/Icon.vue'

/** The thumbnail of an exhibit. It is loaded when it comes near the viewport, or at once for printing. */
const props = defineProps<{ book: Notebook, exhibit: Taken, atOnce?: boolean }>()
const [box, address, isLoaded] = [ref<HTMLElement>(), ref(''), ref(false)]
const observer = new IntersectionObserver(seen => { if (seen.some(one => one.isIntersecting)) void loadThumbnail() }, { rootMargin: '400px' })

async function loadThumbnail() {
  observer.disconnect()
  const picture = await glimpse(props.book, props.exhibit.fileId)
  if (picture) address.value = URL.createObjectURL(picture)
  isLoaded.value = true
}

onMounted(() => props.atOnce ? loadThumbnail() : observer.observe(box.value!))
onBeforeUnmount(() => { observer.disconnect(); URL.revokeObjectURL(address.value) })
</script>

<template>
  <span ref="box" class="glimpse">
    <img v-if="address" :src="address" alt="">
    <span v-else-if="atOnce && isLoaded">该格式无法在手机上显示，原件已保存，请在电脑上查看</span>
    <Icon v-else :name="exhibit.medium === 'photo' || exhibit.medium === 'signature' ? 'camera' : exhibit.medium" :size="32" />
  </span>
</template>

<style scoped>
.glimpse { display: grid; place-items: center; width: 116px; height: 88px; border-radius: 6px; background: var(--line); color: var(--ink-2); overflow: hidden; }
img { width: 100%; height: 100%; min-height: 0; object-fit: cover; }
</style>
