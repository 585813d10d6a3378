; A 512-byte guest that dirties memory at a known rate.
;
; In protected mode, it fills FILL_MIB with pseudo-random words, starting at 1 MiB, and signals
; completion on the serial port. On each timer tick (200 Hz), it then dirties PAGES_PER_TICK pages of
; the first WINDOW_MIB, in order or (RANDOM) at random. The number of dirtied pages is at COUNTER.
;
; With DISK_BYTES_PER_TICK, it also writes blocks of 64 KiB to the secondary IDE disk by DMA, within
; the first DISK_BLOCKS: in order, or (DISK_RANDOM) at random. The number of blocks is at DISK_COUNTER.
;
; nasm -f bin -D FILL_MIB=64 -D WINDOW_MIB=32 -D PAGES_PER_TICK=20 -D RANDOM=0 guest.asm

COUNTER         equ 0x6000
DISK_COUNTER    equ 0x6008
DISK_CREDIT     equ 0x6010
DISK_BLOCK      equ 0x10000
BUS_MASTER      equ 0xd000
IDT             equ 0x5000
VECTOR          equ 0x20
MEMORY          equ 0x100000
PAGE_SHIFT      equ 12
WINDOW_PAGES    equ WINDOW_MIB * 256
TICK            equ 1193182 / 200

        org 0x7c00
        bits 16
        cli
        xor ax, ax
        mov ds, ax
        in al, 0x92             ; the A20 gate
        or al, 2
        out 0x92, al
        lgdt [table_of_gdt]
        mov eax, cr0
        inc ax
        mov cr0, eax
        jmp 8:protected

        bits 32
protected:
        mov ax, 16
        mov ds, ax
        mov es, ax
        mov ss, ax
        mov esp, 0x4f00
        cld

        mov edi, MEMORY         ; an xorshift generator fills the memory
        mov ecx, FILL_MIB * 262144
        mov eax, 2463534242
fill:   call next
        stosd
        loop fill

        mov edi, COUNTER
        mov dword [edi], 0
        mov dword [edi + 4], 0
        mov ebx, IDT + VECTOR * 8
        mov dword [ebx], 0x80000 + on_tick - $$ + 0x7c00
        mov dword [ebx + 4], 0x8e00
        lidt [table_of_idt]

        mov esi, ports          ; interrupt controller and timer
        mov ecx, (ports_end - ports) / 2
setup:  xor edx, edx
        mov dl, [esi]
        mov al, [esi + 1]
        out dx, al
        add esi, 2
        loop setup
%ifdef DISK_BYTES_PER_TICK
        mov eax, 0x80000920     ; the IDE controller's bus master ports
        mov ebx, BUS_MASTER + 1
        call configure
        mov al, 4               ; enable I/O and bus mastering
        mov ebx, 5
        call configure
        mov dx, BUS_MASTER + 12
        mov eax, region
        out dx, eax
%endif
        mov dx, 0x3f8
        mov al, '!'
        out dx, al

        mov eax, 88172645
        xor ebp, ebp
        sti
wait_for_tick:
        hlt
%ifdef DISK_BYTES_PER_TICK
        call write_disk
%endif
        mov ecx, PAGES_PER_TICK
        jecxz wait_for_tick
change:
%if RANDOM
        call next
        push eax
        mov edx, WINDOW_PAGES
        mul edx
        mov ebp, edx
        pop eax
%else
        inc ebp
        cmp ebp, WINDOW_PAGES
        jb inside
        xor ebp, ebp
inside:
%endif
        mov edi, ebp
        shl edi, PAGE_SHIFT
        inc dword [edi + MEMORY]
        loop change
        add dword [COUNTER], PAGES_PER_TICK
        adc dword [COUNTER + 4], 0
        jmp wait_for_tick

next:   mov edx, eax
        shl edx, 13
        xor eax, edx
        mov edx, eax
        shr edx, 17
        xor eax, edx
        mov edx, eax
        shl edx, 5
        xor eax, edx
        ret

%ifdef DISK_BYTES_PER_TICK
configure:
        mov dx, 0xcf8
        out dx, eax
        mov dl, 0xfc
        xchg eax, ebx
        out dx, eax
        xchg eax, ebx
        ret

write_disk:
        mov esi, DISK_CREDIT
        add dword [esi], DISK_BYTES_PER_TICK
        cmp dword [esi], DISK_BLOCK
        jb not_yet
        call next
        push eax
        mov dx, 0x177
        in al, dx
        test al, 0x88           ; the last write is still in progress
        jnz busy
        sub dword [esi], DISK_BLOCK
        inc dword [esi + DISK_COUNTER - DISK_CREDIT]
%if DISK_RANDOM
        mov eax, [esp]
%else
        mov eax, [esi + DISK_COUNTER - DISK_CREDIT]
%endif
        xor edx, edx
        mov ecx, DISK_BLOCKS
        div ecx
        shl edx, 15             ; 128 sectors, then the first sector's number
        lea ebx, [edx + 128]
        mov dx, BUS_MASTER + 8
        mov al, 0
        out dx, al
        mov dx, 0x172
        xchg eax, ebx
address:
        out dx, al
        shr eax, 8
        inc edx
        cmp dl, 0x76
        jb address
        mov al, 0xe0
        out dx, al
        inc edx
        mov al, 0xca            ; WRITE DMA
        out dx, al
        mov dx, BUS_MASTER + 8
        mov al, 1
        out dx, al
busy:   pop eax
not_yet:
        ret

        align 4
region: dd MEMORY, 0x80000000   ; one region of 64 KiB
%endif

on_tick:
        push eax
        mov al, 0x20
        out 0x20, al
        pop eax
        iret

ports:  db 0x20, 0x11, 0x21, VECTOR, 0x21, 4, 0x21, 1, 0x21, 0xfe
        db 0x43, 0x34, 0x40, TICK & 0xff, 0x40, TICK >> 8
ports_end:

gdt:    dq 0, 0x00cf9a000000ffff, 0x00cf92000000ffff
table_of_gdt:
        dw table_of_gdt - gdt - 1
        dd gdt
table_of_idt:
        dw 0x7ff
        dd IDT

        times 510 - ($ - $$) db 0
        dw 0xaa55
